state: ok
summary: "7 rights as in the reference"
metrics:
  rights: 7.0

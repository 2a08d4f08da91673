state: ok
summary: "2 files as in the reference"
metrics:
  files: 2.0

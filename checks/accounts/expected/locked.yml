state: ok
summary: "5 accounts and 1 watched key as in the reference"

state: ok
summary: "4 accounts and 1 watched key as in the reference"

state: ok
summary: "1 disk as in the reference"

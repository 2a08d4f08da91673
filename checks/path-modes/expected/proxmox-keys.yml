state: ok
summary: "3 paths have the right mode and owner"

state: ok
summary: 2 paths have the right mode and owner

state: unknown
condition: sudo-missing
summary: "tree, projects needs its sudo line: sudo: a password is required"

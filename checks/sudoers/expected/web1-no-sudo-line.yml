state: unknown
condition: sudo-missing
summary: "tree: sudo: a password is required"

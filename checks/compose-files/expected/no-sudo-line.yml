state: unknown
condition: sudo-missing
summary: "tree, projects: sudo: a password is required"

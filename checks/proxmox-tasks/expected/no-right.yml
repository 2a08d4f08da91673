state: unknown
condition: sudo-missing
summary: "tasks: sudo: a password is required"

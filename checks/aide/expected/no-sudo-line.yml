state: unknown
condition: sudo-missing
summary: "log: sudo: a password is required"

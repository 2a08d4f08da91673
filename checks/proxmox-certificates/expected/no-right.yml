state: unknown
condition: sudo-missing
summary: "info: sudo: a password is required"

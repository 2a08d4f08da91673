state: unknown
condition: sudo-missing
summary: "usage: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "system, open, writable: sudo: a password is required"

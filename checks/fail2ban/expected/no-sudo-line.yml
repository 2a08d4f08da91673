state: unknown
condition: sudo-missing
summary: "status, banned: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "status: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "status, expiry, keys: sudo: a password is required"

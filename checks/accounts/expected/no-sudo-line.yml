state: unknown
condition: sudo-missing
summary: "status, expiry, keys needs its sudo line: sudo: a password is required"

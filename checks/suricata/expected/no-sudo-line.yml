state: unknown
condition: sudo-missing
summary: "eve: sudo: a password is required"
valid_until: "2026-11-22T06:33:00Z"

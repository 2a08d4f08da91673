state: unknown
condition: sudo-missing
summary: "handshakes: sudo: a password is required"
valid_until: "2026-11-22T07:30:00Z"

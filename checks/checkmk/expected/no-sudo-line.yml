state: unknown
condition: sudo-missing
summary: "agent: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "text, syntax: sudo: a password is required"

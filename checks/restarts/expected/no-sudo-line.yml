state: unknown
condition: sudo-missing
summary: "needrestart: sudo: a password is required"

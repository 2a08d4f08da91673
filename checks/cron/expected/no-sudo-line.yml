state: unknown
condition: sudo-missing
summary: "tables: sudo: a password is required"

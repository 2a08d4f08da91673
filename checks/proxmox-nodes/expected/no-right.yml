state: unknown
condition: sudo-missing
summary: "cluster: sudo: a password is required"

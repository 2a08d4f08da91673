state: unknown
condition: sudo-missing
summary: "volumes, groups: sudo: a password is required"

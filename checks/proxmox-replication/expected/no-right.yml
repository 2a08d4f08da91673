state: unknown
condition: sudo-missing
summary: "jobs: sudo: a password is required"

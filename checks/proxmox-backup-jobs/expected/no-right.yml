state: unknown
condition: sudo-missing
summary: "jobs, uncovered: sudo: a password is required"

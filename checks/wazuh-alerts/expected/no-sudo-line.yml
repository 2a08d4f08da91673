state: unknown
condition: sudo-missing
summary: "alerts: sudo: a password is required"

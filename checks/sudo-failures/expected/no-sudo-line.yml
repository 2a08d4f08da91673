state: unknown
condition: sudo-missing
summary: "denied, pam, su, alive: sudo: a password is required"

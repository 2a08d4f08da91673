state: unknown
condition: sudo-missing
summary: "daemons, agents: sudo: a password is required"

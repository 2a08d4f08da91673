state: unknown
condition: sudo-missing
summary: "pve, pbs: sudo: a password is required"

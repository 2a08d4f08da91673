state: unknown
condition: sudo-missing
summary: "k3s: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "status, dns: sudo: a password is required"
metrics:
  gravity: 9000.0

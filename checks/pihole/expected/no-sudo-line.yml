state: unknown
condition: sudo-missing
summary: 'status: sudo: a password is required'
metrics:
  gravity: 9000.0

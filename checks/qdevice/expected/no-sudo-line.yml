state: unknown
condition: sudo-missing
summary: "device: sudo: a password is required"

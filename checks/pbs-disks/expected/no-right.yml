state: unknown
condition: sudo-missing
summary: "disks: sudo: a password is required"

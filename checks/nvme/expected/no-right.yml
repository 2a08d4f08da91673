state: unknown
condition: sudo-missing
summary: "log /dev/nvme0: sudo: a password is required"

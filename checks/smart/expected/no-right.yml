state: unknown
condition: sudo-missing
summary: "disks /dev/sda: sudo: a password is required"

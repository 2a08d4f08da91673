state: unknown
condition: sudo-missing
summary: "machines, containers, onboot: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "files, capabilities: sudo: a password is required"

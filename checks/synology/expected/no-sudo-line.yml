state: unknown
condition: sudo-missing
summary: "storage: sudo: a password is required (this check is untested)"

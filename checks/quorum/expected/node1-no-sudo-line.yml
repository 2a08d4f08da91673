state: unknown
condition: sudo-missing
summary: "quorumtool: sudo: a password is required"

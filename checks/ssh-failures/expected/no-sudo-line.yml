state: unknown
condition: sudo-missing
summary: "failed, preauth, accepted, keyboard and 2 more: sudo: a password is required"

state: unknown
condition: sudo-missing
summary: "gc, verify, prune, sync and 1 more: sudo: a password is required"

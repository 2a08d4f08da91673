state: unknown
condition: sudo-missing
summary: "gc, verify, prune, sync and 1 more needs its sudo line: sudo: a password is required"

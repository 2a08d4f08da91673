state: unknown
condition: sudo-missing
summary: "status, stats: sudo: a password is required; unit: was not run"

state: unknown
condition: sudo-missing
summary: "stats /srv/data, usage /srv/data: sudo: a password is required"
valid_until: "2026-11-22T07:00:00Z"

state: ok
summary: no Compose project is running
valid_until: "2026-11-22T07:00:00Z"

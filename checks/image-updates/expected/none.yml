state: ok
summary: no container is running
valid_until: "2026-11-22T07:00:00Z"

state: crit
summary: "the server has no datastore that it can open"
valid_until: "2026-11-22T02:00:00Z"

state: ok
summary: no guest is replicated from this node
valid_until: "2026-11-22T02:00:00Z"

state: ok
summary: "no updates for 1 image (asked 1h ago, next in 22h), 1 image not compared"
valid_until: "2026-11-22T02:00:00Z"

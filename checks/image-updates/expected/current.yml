state: ok
summary: "no updates for 1 image, 1 image not compared"
valid_until: "2026-11-22T07:00:00Z"

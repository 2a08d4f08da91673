state: ok
summary: "no updates for 1 image, 1 image has no tag in a registry"
valid_until: "2026-11-22T07:00:00Z"

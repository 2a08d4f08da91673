state: unknown
summary: "apt has no package sources, so it finds no updates"
valid_until: "2026-12-23T20:53:21Z"

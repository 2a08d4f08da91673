state: unknown
summary: "apt has no package lists, so it finds no updates: run apt-get update"
valid_until: "2026-12-23T20:53:21Z"

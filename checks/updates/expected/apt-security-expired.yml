state: warn
summary: "apt-get update no longer fetches http://deb.debian.org/debian-security bookworm-security (expired on 2026-11-27)"
metrics:
  updates: 0.0
  security: 0.0
valid_until: "2026-12-23T20:53:21Z"

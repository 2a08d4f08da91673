state: unknown
summary: "dnf: exit status 1: Error: Cache-only enabled but no cache for 'baseos'"
valid_until: "2026-11-24T22:26:41Z"

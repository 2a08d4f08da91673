state: unknown
summary: "this host has neither apt nor dnf: exclude it with `without: [unattended-upgrades]`"
valid_until: "2026-11-23T06:40:00Z"

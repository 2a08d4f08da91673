state: crit
summary: "tank/c: newest is from 2026-12-21T03:00:00Z, more than 26 h ago"

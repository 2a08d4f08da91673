state: crit
summary: "guest 101: newest is from 2026-12-23T03:00:00Z, more than 26 h ago; guest 102: newest is from 2026-11-01T03:00:00Z, more than 30 days ago; guest 103: newest is from 2026-12-21T03:00:00Z, more than 26 h ago"

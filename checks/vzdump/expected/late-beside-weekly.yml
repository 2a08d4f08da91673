state: crit
summary: "guest 101: newest is from 2026-12-22T03:00:52Z, more than 26 h ago"

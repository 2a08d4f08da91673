state: crit
summary: "h-db: newest is from 2026-11-25T03:00:00Z, more than 26 h ago"

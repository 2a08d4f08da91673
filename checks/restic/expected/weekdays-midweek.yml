state: crit
summary: "nas:/etc: newest is from 2026-12-23T03:00:00Z, more than 26 h ago"

state: crit
summary: "nas:/etc: newest is from 2026-12-24T03:00:00Z, more than 26 h ago"

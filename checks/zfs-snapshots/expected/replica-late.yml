state: crit
summary: "copy/home: newest is from 2026-12-20T03:00:00Z, more than 26 h ago"

state: crit
summary: "dns2:/etc: newest is from 2026-12-21T03:05:00Z, more than 26 h ago"

state: crit
summary: "4b227777d4dd:/etc: newest is from 2026-12-22T03:14:24Z, more than 26 h ago"

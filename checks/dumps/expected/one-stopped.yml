state: crit
summary: "/srv/dumps/db3.sql: newest is from 2026-12-22T03:00:00Z, more than 26 h ago"

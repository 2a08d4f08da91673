state: crit
summary: "/srv/dumps/db2.sql: newest is from 2026-12-23T03:00:00Z, more than 26 h ago; /srv/dumps/db3.sql: newest is from 2026-12-20T03:00:00Z, more than 26 h ago"

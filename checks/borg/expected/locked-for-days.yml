state: crit
summary: "nas: newest is from 2026-12-22T03:00:00Z, more than 26 h ago; /srv/borg: locked at every check since 2026-12-23T03:00:00Z: a job hangs, or has left its lock behind"

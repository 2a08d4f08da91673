state: crit
summary: "guest 301: newest is from 2026-11-02T07:00:00Z, more than 26 h ago; guest 302: newest is from 2026-11-19T07:00:00Z, more than 26 h ago; guest 303: failed: got timeout"

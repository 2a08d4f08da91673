state: unknown
summary: "no log entries from the last 24 hours: nothing is logged, or opsdeck-check may not read the log"
valid_until: "2026-11-22T07:40:00Z"

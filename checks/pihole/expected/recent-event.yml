state: warn
summary: "Pi-hole reports: 192.0.2.77 is rate-limited (and 1 more)"

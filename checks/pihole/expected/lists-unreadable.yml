state: warn
summary: "cannot read its block lists from gravity.db: run pihole -g"

state: crit
summary: "is running, but answers no DNS queries: restart pihole-FTL"

state: crit
summary: "notes-db-1: restart loop: exited at least 3 times in 10 minutes"

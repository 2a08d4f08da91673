state: unknown
summary: "cannot see the processes of wiki-db-1, wiki-backup-1: is /proc mounted with hidepid?"

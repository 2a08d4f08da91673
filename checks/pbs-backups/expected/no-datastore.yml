state: crit
summary: "cannot find the backups: no such datastore 'tank'"

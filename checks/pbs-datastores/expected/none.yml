state: crit
summary: the server has no datastore

state: unknown
summary: "cannot list the snapshots: permission check failed - missing Datastore.Audit on /datastore/main"

state: drift
summary: "2 missing: -wiki-backup-1 privileged; -wiki-backup-1 socket"

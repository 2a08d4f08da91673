state: unknown
summary: "snapshots /srv/restic: opsdeck-backup is missing: enrol the host again; data: was not run"

state: unknown
summary: "snapshots /srv/restic: a helper is missing: enrol the host again; data, sizes: was not run"

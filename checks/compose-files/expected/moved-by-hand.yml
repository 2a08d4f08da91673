state: drift
summary: "1 missing: -DB_PASSWORD of services.db in /srv/wiki/compose.yaml"

state: unknown
summary: "listed /srv/restic: is not installed"

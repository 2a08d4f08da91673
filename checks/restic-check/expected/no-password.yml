state: unknown
summary: "/srv/restic: restic check did not finish: Resolving password failed: Fatal: /etc/none does not exist"

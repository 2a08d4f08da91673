state: unknown
summary: "restic could not read the repository: Fatal: Resolving password failed: Fatal: /srv/none does not exist"

state: crit
summary: "/srv/restic: the repository is missing or cannot be opened: Fatal: unable to open config file: stat /srv/restic/config: no such file or directory"

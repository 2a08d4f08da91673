state: crit
summary: "/srv/mnt/restic: the repository is missing or cannot be opened: Fatal: repository does not exist: unable to open config file: stat /srv/mnt/restic/config: no such file or directory"

state: crit
summary: "/srv/gone: the repository is missing or cannot be opened: Fatal: unable to open config file: stat /srv/gone/config: no such file or directory"

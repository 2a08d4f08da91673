state: crit
summary: "/srv/mnt: the repository is missing or cannot be opened: /srv/mnt is not a valid repository. Check repo config."

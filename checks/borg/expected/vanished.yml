state: crit
summary: "/srv/borg: the repository is missing or cannot be opened: Repository /srv/borg does not exist."

state: crit
summary: "the repository is missing or cannot be opened: Repository /srv/borg does not exist."

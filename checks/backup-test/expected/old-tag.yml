state: warn
summary: "/srv/restic: restic-check no longer tests it: enrol the host to give it a budget, or remove the tag restic-check"

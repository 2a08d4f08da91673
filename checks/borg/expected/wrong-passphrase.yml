state: unknown
summary: "/srv/borg: no valid passphrase: its job has changed, or it needs a password_file in borg_repos"

state: unknown
summary: "/srv/r: no valid password: its job has changed, or it needs a password_file in restic_repos (Fatal: Resolving password failed: Fatal: /srv/none does not exist)"

state: unknown
summary: "/srv/restic: no valid password: its job has changed, or it needs a password_file in restic_repos (Fatal: wrong password or no key found)"

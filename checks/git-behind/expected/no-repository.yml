state: unknown
summary: "compare /srv/app: exit status 1: /srv/app is not a git repository that root can read"

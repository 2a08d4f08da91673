state: unknown
summary: "/srv/app: cannot ask the remote: /srv/git/app.git is not a git repository that root can read"

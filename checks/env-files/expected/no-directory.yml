state: unknown
summary: "cannot search /srv: /usr/bin/find: '/srv': No such file or directory"

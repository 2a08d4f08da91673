state: unknown
summary: "/srv/borg: borg printed no list of archives"

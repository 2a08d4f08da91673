state: unknown
summary: "/srv/dumps: it is not safe for root: another account can change /srv/dumps"

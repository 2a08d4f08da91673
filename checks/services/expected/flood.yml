state: unknown
summary: "app:8080: not found among too many sockets or container labels; see `ss -tulpn` and `docker inspect`"

state: crit
summary: '/var/lib/docker/volumes: 99% full, 9.8 MiB left'

about: a whole file system is mounted writable; it has only directories of media
project: films
files:
  /srv/films/compose.yaml: |
    services:
      films:
        image: 127.0.0.1:5000/films:6.0.0
        container_name: films
        restart: unless-stopped
        network_mode: none
        volumes: ['./config:/config', '/mnt/pool:/data']
then: |
  publish films:6.0.0 old
  mkdir -p /mnt/pool
  mount -t tmpfs -o size=1m,mode=755 none /mnt/pool
  (cd /mnt/pool; mkdir -p movies tv)
  up /srv/films
later: |
  publish films:6.1.0 new
test: '[ "$(version_of films)" = new ]'
review: NOT COPIED.* /mnt/pool

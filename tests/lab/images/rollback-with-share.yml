about: the new image renames a file in a share, and exits; a job and a container of another project depend on it
project: fetch
files:
  /srv/fetch/compose.yaml: |
    services:
      fetch:
        image: 127.0.0.1:5000/fetch:2.0.0
        container_name: fetch
        volumes: ['./data:/data', '/srv/tank/my downloads/tv:/downloads']
        depends_on: {import: {condition: service_completed_successfully}}
        command: [sh, -c, 'grep -q old /version && exec /bin/run; mv /downloads/a /downloads/b; echo b >/data/index; exit 3']
      import: {image: '127.0.0.1:5000/app:1.0.0', volumes: ['./data:/data'], command: [sh, -c, 'echo a >>/data/index']}
  /srv/seeder/compose.yaml: |
    services:
      seeder: {image: '127.0.0.1:5000/app:1.0.0', container_name: seeder, network_mode: 'container:fetch', environment: [PORT=8090]}
then: |
  publish fetch:2.0.0 old
  install -D /dev/null '/srv/tank/my downloads/tv/a'
  up /srv/fetch
  up /srv/seeder
later: |
  publish fetch:2.1.0 new
review: NOT COPIED.* /srv/tank/my downloads/tv
ends: rolled-back
says: NOT UNDONE. writes to /srv/tank/my downloads/tv on docker1
test: |
  [ "$(version_of fetch) $(cat /srv/fetch/data/index)" = 'old a' ]
  docker exec seeder wget -qO- 127.0.0.1:8080

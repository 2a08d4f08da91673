about: an application works on a file in /tmp, and moves it to its place as it ends
project: mover
files:
  /srv/mover/compose.yaml: |
    services:
      mover:
        image: 127.0.0.1:5000/mover:1.0.0
        container_name: mover
        command: [sh, -c, 'mv /orders.json /tmp/work; trap "mv /tmp/work /orders.json; exit" TERM; /bin/run & wait']
then: |
  publish mover:1.0.0 old
  up /srv/mover
  docker exec mover sh -c 'echo orders >/tmp/work'
later: |
  publish mover:1.0.1 new
ends: rolled-back
test: docker exec mover grep orders /tmp/work

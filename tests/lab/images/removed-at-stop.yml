about: an application notes its start in a file, removes that as it ends, and does not start if it exists
project: play2
files:
  /srv/play2/compose.yaml: |
    services:
      play2:
        image: 127.0.0.1:5000/play2:1.0.0
        container_name: play2
        restart: unless-stopped
        command:
          - sh
          - -c
          - >-
            [ ! -e /app/RUNNING_PID ] || { echo already running; exit 1; }; busybox date >/app/RUNNING_PID;
            trap "busybox rm /app/RUNNING_PID; exit" TERM; /bin/run & wait
then: |
  layout='mkdir app' publish play2:1.0.0 old
  up /srv/play2
  await 'docker exec play2 cat /app/RUNNING_PID'
  docker restart play2
later: |
  layout='mkdir app' publish play2:1.0.1 new
test: '[ "$(version_of play2)" = new ]'

about: an application reads a small file at each start, and writes it again
project: count
files:
  /srv/count/compose.yaml: |
    services:
      count:
        image: 127.0.0.1:5000/count:1.0.0
        container_name: count
        command:
          - sh
          - -c
          - >-
            n=$$(($$(cat /starts || echo 0) + 1)); echo $$n >/starts; exec /bin/run
then: |
  publish count:1.0.0 old
  up /srv/count
  await 'docker exec count wget -qO- localhost:8080'
  docker restart count
later: |
  publish count:1.0.1 new
says: /starts is put back into count
test: '[ "$(version_of count) $(docker exec count cat /starts)" = "new 3" ]'

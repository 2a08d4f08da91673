about: the application does not run without a file that was copied in at its first start
project: need
files:
  /srv/need/compose.yaml: |
    services:
      need: {image: '127.0.0.1:5000/need:1.0.0', container_name: need, command: [sh, -c, 'cat /etc/licence && exec /bin/run']}
then: |
  publish need:1.0.0 old
  (cd /srv/need; docker compose --progress quiet create)
  echo mine >/tmp/licence
  docker cp /tmp/licence need:/etc
  docker start need
later: |
  publish need:1.0.1 new
test: '[ "$(version_of need) $(docker exec need cat /etc/licence)" = "new mine" ]'

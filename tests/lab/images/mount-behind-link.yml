about: in the new image, a mount's target is a link to the directory in which the old container has its state
project: behind
files:
  /srv/behind/compose.yaml: |
    services:
      behind:
        image: 127.0.0.1:5000/behind:1.0.0
        container_name: behind
        volumes: ['./conf:/conf', '/etc/hostname:/etc/localtime:ro']
        command: [sh, -c, 'grep -q new /version || echo stale >/app/theme; exec /bin/run']
  /srv/behind/conf/theme: |
    mine
then: |
  layout='mkdir app' publish behind:1.0.0 old
  up /srv/behind
  await 'docker exec behind cat /app/theme'
  docker restart behind
later: |
  layout='mkdir app; ln -s etc/../app conf' publish behind:1.0.1 new
ends: rolled-back
says: behind may keep its state in /app/theme, where the new image has a link or a volume
test: '[ "$(version_of behind) $(cat /srv/behind/conf/theme)" = "old mine" ]'

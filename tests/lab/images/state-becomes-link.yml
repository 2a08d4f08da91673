about: the new image has a link into the volume in place of a file of state
project: linked
files:
  /srv/linked/compose.yaml: |
    services:
      linked:
        image: 127.0.0.1:5000/linked:1.0.0
        container_name: linked
        volumes: ['./data:/data']
        command: [sh, -c, 'echo start >>/starts; exec /bin/run']
  /srv/linked/data/note: |
    mine
then: |
  publish linked:1.0.0 old
  up /srv/linked
  await 'docker exec linked cat /starts'
  docker restart linked
later: |
  layout='ln -s /data/starts starts' publish linked:1.0.1 new
ends: rolled-back
says: copy it to /data/starts in that volume
test: '[ "$(version_of linked)" = old ] && [ "$(docker exec linked grep -c start /starts)" -ge 3 ]'

about: the new version has moved its state into the volume, and left a link
project: moved
files:
  /srv/moved/compose.yaml: |
    services:
      moved:
        image: 127.0.0.1:5000/moved:1.0.0
        container_name: moved
        volumes: ['./data:/data']
        command:
          - sh
          - -c
          - if grep -q new /version; then busybox ln -sfn /data /prefs; else mkdir -p /prefs; echo stale >/prefs/theme; fi; exec /bin/run
  /srv/moved/data/theme: |
    mine
then: |
  publish moved:1.0.0 old
  up /srv/moved
  await 'docker exec moved cat /prefs/theme'
  docker restart moved
later: |
  publish moved:1.0.1 new
says: moved has no place for /prefs/theme
test: '[ "$(version_of moved) $(cat /srv/moved/data/theme)" = "new mine" ]'

about: the new version has a link into the volume where the old one made a directory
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
  /srv/moved/data/note: |
    mine
then: |
  publish moved:1.0.0 old
  up /srv/moved
  await 'docker exec moved cat /prefs/theme'
later: |
  publish moved:1.0.1 new
says: moved does not have the old /prefs/theme
test: '[ "$(version_of moved) $(ls /srv/moved/data)" = "new note" ]'

about: a container was started with --rm, and the name of its image has a tab and a line break
origin: written
step: {container: scratch, do: stop}
commands:
  'docker ps -q': 4f3c2b1a
  'docker --version': Docker version 28.5.1, build e180ab8
  'docker container inspect -f {{.Name}} scratch': /scratch
  'docker container inspect -f {{.Id}} scratch': 4f3c2b1a
  'docker container inspect -f {{.State.Status}} scratch': running
  'docker container inspect -f {{.Config.Image}} scratch': "app\tstatus=forged\nfact left-alone"
  'docker container inspect -f {{.HostConfig.AutoRemove}} scratch': 'true'
  'docker container inspect *PODMAN_SYSTEMD_UNIT*': ''
review: |
  key cannot-start: Rollback: NO WAY BACK: it cannot be started again
  note now: now running, with the image app?status=forged?fact left-alone
  warn auto-remove: it is REMOVED when it stops

about: small files were left in containers soon after their start; one runs as another account, and one is in another project
project: gate
files:
  /srv/gate/compose.yaml: |
    services:
      gate:
        image: 127.0.0.1:5000/gate:3.1.0
        container_name: gate
        command: [sh, -c, 'mkdir -p /app/conf; echo default >/app/conf/default.ini; cat /app/conf/own/users >/tmp/users; exec /bin/run']
  /srv/helper/compose.yaml: |
    services:
      helper: {image: '127.0.0.1:5000/app:1.0.0', container_name: helper, user: '1000:1000', network_mode: 'container:gate', environment: [PORT=8090]}
then: |
  publish gate:3.1.0 old
  up /srv/gate
  up /srv/helper
  docker exec gate sh -c 'mkdir -p /app/conf/own; echo anna >/app/conf/own/users; echo mine >/app/conf/default.ini; busybox chown 7 /app/conf/own; touch /INSTALLED; busybox ln -s /version /etc/on'
  docker exec -u 0 helper sh -c 'echo mine >/note; busybox chown 1000 /note; busybox chmod 600 /note'
later: |
  publish gate:3.2.0 new
says: gate does not have the old /app/conf/default.ini, which is saved
test: '[ "$(version_of gate) $(docker exec gate cat /tmp/users) $(docker exec helper cat /note)" = "new anna mine" ] && docker exec gate sh -ec "ls /INSTALLED /etc/on; ls -ldn /app/conf/own | grep -w 7"'

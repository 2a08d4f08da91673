about: a file of the image was edited, which each start touches and the first one changes, as nginx does its default.conf
project: dash
files:
  /srv/dash/compose.yaml: |
    services:
      dash:
        image: 127.0.0.1:5000/dash:1.0.0
        container_name: dash
        command:
          - sh
          - -c
          - >-
            touch /www/cgi-bin/index.cgi; grep -q ipv6 /www/cgi-bin/index.cgi || echo "# ipv6 $$HOSTNAME" >>/www/cgi-bin/index.cgi; exec /bin/run
then: |
  publish dash:1.0.0 old
  up /srv/dash
  docker exec dash sh -c 'echo "echo my-links" >>/www/cgi-bin/index.cgi'
  docker restart dash
later: |
  publish dash:1.0.1 new
ends: rolled-back
says: /www/cgi-bin/index.cgi was changed in dash, and the new image does not make that change
test: '[ "$(docker exec dash wget -qO- localhost:8080 | xargs)" = "old my-links" ]'

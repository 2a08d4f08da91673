about: each start changes a file of the image, and makes another from a variable
project: start
files:
  /srv/start/conf/index.cgi: |
    mine
  /srv/start/compose.yaml: |
    services:
      start:
        image: 127.0.0.1:5000/start:1.0.0
        container_name: start
        environment: [OPEN=all]
        command:
          - sh
          - -c
          - >-
            grep -q mine /www/cgi-bin/index.cgi || echo "# ipv6 $$HOSTNAME" >>/www/cgi-bin/index.cgi; touch /version;
            [ -z "$$OPEN" ] || echo "allow $$OPEN" >/etc/open.conf; exec /bin/run
then: |
  publish start:1.0.0 old
  up /srv/start
  await 'docker exec start cat /etc/open.conf'
later: |
  publish start:1.0.1 new
test: '[ "$(version_of start) $(docker exec start cat /etc/open.conf)" = "new allow all" ]'

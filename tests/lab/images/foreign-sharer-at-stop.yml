about: a container of another project lives in the network of the updated one, and writes its data as it ends
project: tunnel
files:
  /srv/tunnel/compose.yaml: |
    services:
      tunnel: {image: '127.0.0.1:5000/tunnel:1.0.0', container_name: tunnel}
  /srv/loader/compose.yaml: |
    services:
      loader:
        image: 127.0.0.1:5000/app:1.0.0
        container_name: loader
        network_mode: container:tunnel
        environment: {PORT: 8081}
        command: [sh, -c, 'trap "mkdir -p /var; echo orders >>/var/orders.json; exit" TERM; /bin/run & wait']
then: |
  publish tunnel:1.0.0 old
  up /srv/tunnel
  up /srv/loader
later: |
  publish tunnel:1.0.1 new
says: /var/orders.json is put back into loader
test: docker exec loader grep orders /var/orders.json

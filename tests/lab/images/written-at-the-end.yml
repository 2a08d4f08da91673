about: an application keeps its state in memory, and writes it as it ends, into new and old files; a twin runs in another project
project: exit
files:
  /srv/exit/compose.yaml: |
    services:
      trap:
        image: 127.0.0.1:5000/exit:1.0.0
        container_name: shop
        command:
          - sh
          - -c
          - >-
            [ -e /journal ] || echo empty >/journal;
            trap "echo orders | busybox tee -a /orders.json /journal /etc/group; exit" TERM; /bin/run & wait
        networks: [shared]
    networks: {shared: {external: true}}
  /srv/twin/compose.yaml: |
    services:
      trap: {image: '127.0.0.1:5000/app:1.0.0', command: [sh, -c, 'trap exit TERM; /bin/run & wait'], networks: [shared]}
    networks: {shared: {external: true}}
then: |
  publish exit:1.0.0 old
  docker network create shared
  up /srv/exit
  up /srv/twin
  # Compose would now recreate the container, also in a rollback.
  sed -i 's|container_name: shop|&\n    labels: {opsdeck.scratch: /var/thumbs}|' /srv/exit/compose.yaml
later: |
  publish exit:1.0.1 new
review: (?s)\A(?!.*twin-trap)
ends: rolled-back
says: 'shop has files in no volume, which a new container would lose: /etc/group, /journal, /orders.json'
test: '[ "$(version_of shop) $(docker exec shop cat /orders.json /journal | xargs)" = "old orders empty orders" ]'

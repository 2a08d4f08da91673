about: the volume is mounted on the wrong path, so the application keeps its database in the container itself
project: ledger
files:
  /srv/ledger/compose.yaml: |
    services:
      ledger:
        image: 127.0.0.1:5000/ledger:1.7.3
        container_name: ledger
        restart: unless-stopped
        network_mode: none
        volumes: ['./data:/data']
then: |
  publish ledger:1.7.3 old
  up /srv/ledger
  docker exec ledger busybox mkdir -p /app/store
  { printf 'SQLite format 3\0'; head -c 2M /dev/zero; } | docker exec -i ledger sh -c 'cat >/app/store/ledger.db'
  docker exec ledger sh -c 'echo mine >/über.db'
later: |
  publish ledger:1.8.0 new
test: docker exec ledger ls /app/store/ledger.db
held: ledger has files in no volume.* /app/store, /über.db

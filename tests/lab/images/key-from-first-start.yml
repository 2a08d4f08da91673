about: the application makes a key at its first start, and keeps it in no volume
project: signer
files:
  /srv/signer/compose.yaml: |
    services:
      signer:
        image: 127.0.0.1:5000/signer:2.0.0
        container_name: signer
        command: [sh, -c, '[ -f /etc/secret.key ] || cat /proc/sys/kernel/random/uuid >/etc/secret.key; exec /bin/run']
then: |
  publish signer:2.0.0 old
  up /srv/signer
  await 'docker exec signer cat /etc/secret.key'
later: |
  publish signer:2.1.0 new
held: signer has files in no volume.* /etc/secret.key
test: '[ "$(version_of signer)" = old ]'

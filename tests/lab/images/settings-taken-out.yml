about: the file has lost a MAC address, and the volumes of another service, since the project was started
project: licence
files:
  /srv/licence/compose.yaml: |
    services:
      store: {image: '127.0.0.1:5000/app:1.0.0', volumes: ['./data:/data']}
      licence:
        image: 127.0.0.1:5000/licence:1.0.0
        container_name: licence
        networks: {default: {mac_address: '00:16:3e:12:34:56'}}
        volumes_from: [store]
then: |
  publish licence:1.0.0 old
  up /srv/licence
  sed -i '/mac_address\|volumes_from/d' /srv/licence/compose.yaml
later: |
  publish licence:1.0.1 new
held: 'licence differs from its files in: mount /data, mac_address, volumes_from'
test: '[ "$(version_of licence)" = old ]'

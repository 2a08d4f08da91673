about: a project shares its directory with another, and its name with a second directory; only its own service, its job and the user of its network are replaced
project: home
files:
  /srv/home/.env: |
    COMPOSE_REMOVE_ORPHANS=true
  /srv/home/notes.yaml: |
    name: home
    services:
      notes:
        image: 127.0.0.1:5000/notes:1.0.0
        network_mode: none
        volumes: [./notes:/data]
        depends_on: {prepare: {condition: service_completed_successfully}}
      prepare: {image: '127.0.0.1:5000/prepare:1.0.0', network_mode: none, command: [/bin/ls]}
  /srv/home/lights.yaml: |
    name: lights
    services:
      lights: {image: '127.0.0.1:5000/lights:1.0.0', network_mode: none}
  /srv/home/relay.yaml: |
    name: relay
    services:
      relay: {image: '127.0.0.1:5000/app:1.0.0', network_mode: 'container:home-notes-1', environment: [PORT=8090]}
  /srv/garden/compose.yaml: |
    name: home
    services:
      pump: {image: '127.0.0.1:5000/app:1.0.0', network_mode: none}
then: |
  for name in notes prepare lights; do publish $name:1.0.0 old; done
  up /srv/home -f notes.yaml
  up /srv/home -f lights.yaml
  up /srv/home -f relay.yaml
  up /srv/garden
  for name in home-pump-1 lights-lights-1; do fact $name .State.StartedAt; done >/root/started
later: |
  for name in notes prepare lights; do publish $name:1.0.1 new; done
test: |
  [ "$(version_of home-notes-1) $(version_of home-pump-1) $(version_of lights-lights-1)" = 'new fine old' ]
  [ "$(docker exec relay-relay-1 wget -qO - http://127.0.0.1:8080)" = new ]
  [ "$(fact home-prepare-1 .Config.Image)" = $registry/prepare:1.0.1 ]
  for name in home-pump-1 lights-lights-1; do fact $name .State.StartedAt; done | cmp - /root/started

about: two compose files lie in one directory, and were started one by one with -f; the image of one is updated
project: pair
files:
  /srv/pair/compose-calendar.yaml: |
    services:
      calendar: {image: '127.0.0.1:5000/calendar:4.2.0', container_name: calendar, restart: unless-stopped, network_mode: none}
  /srv/pair/compose-vault.yaml: |
    services:
      vault: {image: '127.0.0.1:5000/app:1.0.0', container_name: vault, restart: unless-stopped, network_mode: none}
then: |
  publish calendar:4.2.0 old
  up /srv/pair -f compose-calendar.yaml
  up /srv/pair -f compose-vault.yaml
later: |
  publish calendar:4.3.0 new
test: '[ "$(version_of calendar)" = new ] && version_of vault'

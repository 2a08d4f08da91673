about: the new image answers only with errors; its container has no health check and publishes no port
project: quiet
files:
  /srv/quiet/compose.yaml: |
    services:
      quiet:
        image: 127.0.0.1:5000/quiet:5.0.0
        container_name: quiet
        restart: unless-stopped
        expose: [8080]
then: |
  publish quiet:5.0.0 old
  up /srv/quiet
later: |
  publish quiet:5.1.0 error
ends: rolled-back
says: 'quiet:8080/inside: HTTP 500'
test: '[ "$(version_of quiet)" = old ]'

about: the new image is unhealthy for a while, and another service waits for it
project: slow
files:
  /srv/slow/compose.yaml: |
    services:
      slow:
        image: 127.0.0.1:5000/slow:1.0.0
        container_name: slow
        command: [sh, -c, 'grep -q old /version || sleep 12; exec /bin/run']
        healthcheck: {test: wget -qO- 127.0.0.1:8080, interval: 1s, retries: 2}
      front: {image: '127.0.0.1:5000/slow:1.0.0', depends_on: {slow: {condition: service_healthy}}}
then: |
  publish slow:1.0.0 old
  up /srv/slow
later: |
  publish slow:1.1.0 new
test: '[ "$(version_of slow) $(version_of slow-front-1)" = "new new" ]'

about: a script gave a variable when it started the project; the file has a default for it
project: safe
files:
  /srv/safe/compose.yaml: |
    services:
      safe:
        image: 127.0.0.1:5000/safe:1.34.0
        container_name: safe
        restart: unless-stopped
        network_mode: none
        environment:
          SIGNUPS: ${SIGNUPS:-open}
then: |
  publish safe:1.34.0 old
  export SIGNUPS=closed
  up /srv/safe
later: |
  publish safe:1.35.0 new
test: docker exec safe sh -c 'echo "SIGNUPS=$SIGNUPS"; [ "$SIGNUPS" = closed ]'
held: differs from its files in. variable SIGNUPS

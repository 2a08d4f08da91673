about: a container that was started by hand uses the network of the updated one, and nothing could recreate it
project: tunnel
files:
  /srv/tunnel/compose.yaml: |
    services:
      tunnel: {image: '127.0.0.1:5000/tunnel:1.0.0', container_name: tunnel}
then: |
  publish tunnel:1.0.0 old
  up /srv/tunnel
  docker run -d --name passenger --network container:tunnel -e PORT=8090 127.0.0.1:5000/app:1.0.0
later: |
  publish tunnel:1.1.0 new
held: passenger uses its network
test: docker exec passenger wget -qO- 127.0.0.1:8080

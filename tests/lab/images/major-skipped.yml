about: two major versions have appeared; many applications can only go to the next one
project: cloud
files:
  /srv/cloud/compose.yaml: |
    services:
      cloud: {image: '127.0.0.1:5000/cloud:29.0.9', container_name: cloud, restart: unless-stopped, network_mode: none}
then: |
  publish cloud:29.0.9 old
  up /srv/cloud
later: |
  publish cloud:30.0.4 next
  publish cloud:31.0.1 later
review: cloud:30\.0\.4@
test: version_of cloud | grep next

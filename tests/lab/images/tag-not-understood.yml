about: the tag is a time stamp after a word; there is a later one
project: store
files:
  /srv/store/compose.yaml: |
    services:
      store: {image: '127.0.0.1:5000/objects:RELEASE.2026-03-04T10-20-30Z', container_name: store, restart: unless-stopped,
        network_mode: none}
then: |
  publish objects:RELEASE.2026-03-04T10-20-30Z old
  up /srv/store
later: |
  publish objects:RELEASE.2026-11-17T01-15-00Z new
test: version_of store | grep new

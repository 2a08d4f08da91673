about: two directories have a project of the same name with the same service, of which Compose would keep only one container
project: twin
files:
  /srv/twin/compose.yaml: |
    services:
      web: {image: '127.0.0.1:5000/twin:1.0.0', network_mode: none}
then: |
  publish twin:1.0.0 old
  up /srv/twin
  key=com.docker.compose
  docker run -d --name other-twin --network none -l $key.project=twin -l $key.service=web -l $key.oneoff=False \
    -l $key.project.working_dir=/srv/old/twin $registry/app:1.0.0
later: |
  publish twin:1.0.1 new
held: a project of the same name was started from another directory
test: version_of other-twin

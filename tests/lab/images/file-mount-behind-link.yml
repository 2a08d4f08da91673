about: a tidy project mounts a file into a directory that is a link in the image
project: tidy
files:
  /srv/tidy/compose.yaml: |
    services:
      tidy:
        image: 127.0.0.1:5000/tidy:1.0.0
        container_name: tidy
        volumes: ['./settings.json:/config/settings.json']
        command: [sh, -c, 'trap "echo {} >/config/settings.json; exit" TERM; /bin/run & wait']
  /srv/tidy/settings.json: |
    {}
then: |
  layout='mkdir -p app/config; ln -s app/config config' publish tidy:1.0.0 old
  up /srv/tidy
later: |
  layout='mkdir -p app/config; ln -s app/config config' publish tidy:1.0.1 new
test: '[ "$(version_of tidy)" = new ]'

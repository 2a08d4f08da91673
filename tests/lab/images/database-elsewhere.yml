about: the database is in another project, and a directory in the project is too large to copy
project: wiki
files:
  /srv/wiki/compose.yaml: |
    services:
      wiki: {image: '127.0.0.1:5000/wiki:1.0.0', container_name: wiki, environment: [DB_HOST=postgres], volumes: ['./bücher:/library']}
then: |
  publish wiki:1.0.0 old
  up /srv/wiki
  truncate -s 40G /srv/wiki/bücher/film
later: |
  publish wiki:1.1.0 new
review: (?s)NOT COPIED. the database in DB_HOST.*NOT COPIED.*/srv/wiki/b.*cher .it has more than 30
test: '[ "$(version_of wiki)" = new ]'

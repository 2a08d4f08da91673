about: the tag of a database names its major version after a word, and gets a new digest
project: vectors
files:
  /srv/vectors/compose.yaml: |
    services:
      vectors: {image: '127.0.0.1:5000/vectors:pg16', container_name: vectors, restart: unless-stopped, network_mode: none}
then: |
  publish vectors:pg16 old -c 'ENV PGDATA=/var/lib/postgresql/data' -c 'ENV PG_MAJOR=16'
  up /srv/vectors
later: |
  publish vectors:pg16 new -c 'ENV PGDATA=/var/lib/postgresql/data' -c 'ENV PG_MAJOR=16'
test: version_of vectors | grep new

about: an application takes over many files of its image as it starts, and writes to one as it ends
project: owner
files:
  /srv/owner/compose.yaml: |
    services:
      owner:
        image: 127.0.0.1:5000/owner:1.0.0
        container_name: owner
        command: [sh, -c, 'busybox chown -R 7 /app; trap "echo orders >>$$(echo /app/0*/book); exit" TERM; /bin/run & wait']
then: |
  layout='long=app/$(printf %0160d 1); mkdir -p $long; echo page | tee $long/book app/page{1..30}' publish owner:1.0.0 old
  up /srv/owner
later: |
  publish owner:1.0.1 new
ends: rolled-back
says: 'which a new container would lose: /app/0{159}1/book\. '
test: '[ "$(version_of owner) $(docker exec owner sh -c "cat /app/0*/book" | xargs)" = "old page orders" ]'

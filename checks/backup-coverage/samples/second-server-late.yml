about: the new server has no dump after a day
origin: written
now: '2026-12-25T12:00:00Z'
params:
  dump_dirs: [/srv/dumps]
previous:
  data:
  - name: postgresql 15/main
    paths: [/var/lib/postgresql/15/main]
    steps: [unit postgresql*, package postgresql*, command postgresql*, command psql, command dropdb, command pg_*]
    wanted: 2
    was_held: true
    by: dump /srv/dumps/shop-*.sql
    last: 1798160400
    state: ok
    text: in dump /srv/dumps/shop-*.sql
    backed_up: 'yes'
  - {name: volume wiki_db, wanted: 1, state: ok, missed: 1798100000}
  omitted: null
  owners: {/srv/dumps/shop-*.sql: postgresql 15/main}
  never_saw_containers: false
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=postgresql 15/main
      paths=/var/lib/postgresql/15/main
      service=postgresql
      names=shop
      engine=postgresql
      databases=1
      disks=sda
      files=900

      type=data
      name=volume wiki_db
      paths=/var/lib/docker/volumes/wiki_db/_data
      containers=wiki-db-1
      disks=sda
      files=40
      oldest=1794938400
      engine=postgresql
      databases=1

      type=host
  dumps:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        type=dump
        name=shop-*.sql
        engine=postgresql
        extent=one
        at=1798160400

        type=place
        disks=sdb

about: two servers have a database of the same name, and the container also has a dump of its own
origin: written
now: '2026-12-25T06:00:00Z'
params:
  dump_dirs: [/srv/dumps]
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=postgresql 15/main
      paths=/var/lib/postgresql/15/main
      service=postgresql
      names=orders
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
      names=orders
      engine=postgresql
      databases=1

      type=host
  dumps:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        type=dump
        name=wiki-*.dump
        engine=postgresql
        extent=one
        at=1798160400

        type=dump
        name=orders-*.dump
        engine=postgresql
        extent=one
        at=1798160400

        type=place
        disks=sdb

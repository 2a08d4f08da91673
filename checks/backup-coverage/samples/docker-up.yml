about: the first look at the containers comes later
origin: written
now: '2026-12-25T12:00:00Z'
previous:
  data: []
  omitted: null
  owners: {}
  never_saw_containers: true
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=volume shop_db
      paths=/var/lib/docker/volumes/shop_db/_data
      containers=shop-db-1
      disks=sda
      files=40
      oldest=1794938400
      projects=/srv/shop

      type=host

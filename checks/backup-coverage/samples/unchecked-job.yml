about: another tool may hold the data
origin: written
now: '2026-12-25T06:00:00Z'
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

      type=job
      name=kopia

      type=host

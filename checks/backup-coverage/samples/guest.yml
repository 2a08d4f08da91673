about: the hypervisor may hold the data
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

      type=data
      name=volume spool
      paths=/var/lib/docker/volumes/spool/_data
      containers=spool-1
      disks=sda
      files=0
      oldest=1794938400

      type=host
      guest=kvm

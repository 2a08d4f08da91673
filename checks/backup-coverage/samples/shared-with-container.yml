about: a container makes backups under a host name of its own
origin: written
now: '2026-12-25T06:00:00Z'
params:
  restic_repos: [/mnt/restic]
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

      type=omission
      name=container keeper
      why=tool
      tool=restic

      type=host
  restic:
    each:
    - name: /mnt/restic
      exit: 0
      stdout: |
        type=place
        disks=sdb
        shared=1

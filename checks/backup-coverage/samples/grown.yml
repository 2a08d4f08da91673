about: the volume has grown a lot since the backup
origin: written
now: '2026-12-25T12:00:00Z'
params:
  restic_repos: [/mnt/restic]
previous:
  data:
  - name: volume shop_db
    paths: [/var/lib/docker/volumes/shop_db/_data]
    steps: [container shop-db-1, compose /srv/shop, volume shop_db]
    wanted: 2
    was_held: true
    by: restic /mnt/restic
    last: 1798164000
    state: ok
    text: in restic /mnt/restic
    backed_up: 'yes'
  omitted: null
  owners: {}
  never_saw_containers: false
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
  restic:
    each:
    - name: /mnt/restic
      exit: 0
      stdout: |
        type=copy
        name=volume shop_db
        at=1798164000
        expected=1
        exists=1
        files=40
        held=1
        lacking=0

        type=place
        disks=sdb

about: a repository that cannot be read neither makes nor ends a gap
origin: written
now: '2026-12-25T18:00:00Z'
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
  - name: /srv/media
    paths: [/srv/media]
    steps: [container media-1]
    wanted: 1
    state: warn
    text: in no backup
    missed: 1798200000
    backed_up: 'no'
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

      type=data
      name=/srv/media
      paths=/srv/media
      containers=media-1
      disks=sda
      files=40
      oldest=1794938400

      type=host
  restic:
    each:
    - name: /mnt/restic
      exit: 0
      stdout: ''

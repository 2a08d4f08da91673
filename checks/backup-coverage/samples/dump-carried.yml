about: restic carries the dumps to another disk
origin: written
now: '2026-12-25T06:00:00Z'
params:
  dump_dirs: [/srv/dumps]
  restic_repos: [/mnt/restic]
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
        disks=sda
  restic:
    each:
    - name: /mnt/restic
      exit: 0
      stdout: |
        type=copy
        name=dumps /srv/dumps
        series=1798074000 shop-*.sql
        at=1798164000
        expected=1
        exists=1
        files=40
        held=100
        lacking=0

        type=place
        disks=sdb

about: a series is not named after a database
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
      names=shop
      engine=postgresql
      names=shop_test
      databases=2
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

        type=dump
        name=globals-*.sql
        engine=roles
        extent=one
        at=1798160400

        type=dump
        name=blog-*.sql
        engine=postgresql
        extent=one
        at=1798160400

        type=place
        disks=sdb

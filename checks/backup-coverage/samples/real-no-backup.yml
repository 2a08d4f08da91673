about: "PostgreSQL 15 on Debian 12 has a database and no dump"
origin: made
now: "2027-01-01T09:02:48Z"
params:
  dump_dirs:
  - /srv/dumps
  name: web1
samples:
  data:
    exit: 0
    stdout: |+
      databases=1
      disks=device 0:47
      engine=postgresql
      files=1284
      name=postgresql 15/main
      oldest=1798794116
      paths=/var/lib/postgresql/15/main
      service=postgresql
      type=data

      guest=systemd-nspawn
      names=web1
      type=host

  dumps:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |+
        disks=device 0:47
        type=place


about: an archive is named after the data
origin: written
now: '2026-12-25T06:00:00Z'
params:
  dump_dirs: [/srv/dumps]
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=/srv/media
      paths=/srv/media
      containers=media-1
      disks=sda
      files=40
      oldest=1794938400

      type=host
  dumps:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        type=dump
        name=media-*.tar
        engine=other
        extent=one
        at=1798160400

        type=place
        disks=sdb

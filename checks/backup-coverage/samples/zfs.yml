about: ZFS snapshots are on the same disk
origin: written
now: '2026-12-25T06:00:00Z'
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
      zfs=1798174800

      type=host

about: mount points in params end with a slash
origin: written
now: '2026-11-22T06:00:00Z'
params:
  mounts:
  - /
  - /data/
  mounts_read_only:
  - /data/
samples:
  findmnt:
    status: absent
  proc:
    exit: 0
    stdout: |
      /dev/vda / ext4 rw 0 0
      /dev/vdb /data ext4 ro 0 0
  fstab:
    exit: 0
    stdout: ''
  probe:
    exit: 0
    stdout: ''

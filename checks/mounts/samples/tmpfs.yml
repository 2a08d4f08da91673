about: a tmpfs from fstab was remounted read-only; two others are so on purpose
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  findmnt:
    status: absent
  proc:
    exit: 0
    stdout: |
      /dev/vda / ext4 rw 0 0
      tmpfs /run tmpfs rw 0 0
      tmpfs /run/credentials/getty tmpfs ro 0 0
      tmpfs /scratch tmpfs ro 0 0
      tmpfs /empty tmpfs ro 0 0
  fstab:
    exit: 0
    stdout: |
      tmpfs /scratch tmpfs size=1G 0 0
      tmpfs /empty tmpfs ro 0 0
  probe:
    exit: 0
    stdout: ''

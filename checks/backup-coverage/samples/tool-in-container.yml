about: a container with a scheduler of its own makes the backups
origin: written
now: '2026-12-25T06:00:00Z'
samples:
  data:
    exit: 0
    stdout: |
      type=omission
      name=container keeper
      why=tool
      tool=backrest

      type=host

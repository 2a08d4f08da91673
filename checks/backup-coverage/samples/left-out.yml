about: mounts that are not examined
origin: written
now: '2026-12-25T06:00:00Z'
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=/srv/bot
      paths=/srv/bot
      containers=bot
      files=0
      only_logs=1

      type=omission
      name=/srv/irc/logs
      why=name
      only=irc

      type=omission
      name=volume shop_cache
      why=name

      type=omission
      name=/srv/old
      why=stopped

      type=omission
      name=containers of eve
      why=rootless

      type=host

about: 'systemctl show fails: nothing is known about the adopted services'
origin: written
now: '2026-12-01T08:00:00Z'
samples:
  services:
    exit: 0
    stdout: |
      cron.service loaded active running cron.service
      nginx.service loaded active running nginx.service
      docker.service loaded active running docker.service
      cups.service loaded inactive dead cups.service
      anacron.service loaded active running anacron.service
      wg-quick@wg0.service loaded active exited wg-quick@wg0.service
      dbus.service loaded active running dbus.service
  shown:
    exit: 1
    stdout: ''
    stderr: |
      Failed to list units: Connection timed out
reference:
  units: |
    cron.service
    docker.service
    cups.service  # except: a socket starts it
    nginx.service
    wg-quick@wg0.service

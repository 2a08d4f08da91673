about: Debian 12 in a container without systemd
origin: made
now: "2026-11-22T06:45:47Z"
params: {units: [cron]}
samples:
  services:
    exit: 1
    stdout: ""
    stderr: |
      System has not been booted with systemd as init system (PID 1). Can't operate.
      Failed to connect to bus: Host is down
  shown:
    exit: 1
    stdout: ""
    stderr: |
      System has not been booted with systemd as init system (PID 1). Can't operate.
      Failed to connect to bus: Host is down
  container:
    status: absent

about: a host without systemd
origin: written
now: "2026-11-22T06:16:18Z"
samples:
  shown: {status: absent}
  timers:
    status: absent
  units:
    status: absent

state: unknown
summary: "failed, services: exit status 1: System has not been booted with systemd as init system (PID 1). Can't operate.; systemd is not running (offline)"
valid_until: "2026-11-23T06:45:47Z"

about: the host prints nothing
origin: written
now: "2026-12-31T19:16:46Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host: {exit: 0, stdout: ""}
  bastion:
    exit: 0
    stdout: ""
reference:
  services: |
    ssh:22 open network unit=ssh.service

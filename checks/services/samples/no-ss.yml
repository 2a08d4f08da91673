about: the list of sockets could not be renewed
origin: written
now: "2026-12-31T19:16:46Z"
samples:
  listeners: {exit: 127, stderr: "ss: not found\n"}
  host:
    exit: 0
    stdout: |
      {"name":"ssh:22","scope":"network","unit":"ssh.service"}
  bastion:
    exit: 0
    stdout: ""
reference:
  services: |
    ssh:22 open network unit=ssh.service

about: run without sudo
origin: made
now: "2026-11-22T02:53:32Z"
samples:
  started: {status: absent}
  newer: {status: absent}
  sshd:
    exit: 1
    stderr: "sshd: no hostkeys available -- exiting.\r\n"
  config:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required

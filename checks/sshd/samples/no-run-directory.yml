about: sshd is started by its socket, and /run/sshd is gone
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  sshd: |
    port 22
samples:
  sshd:
    exit: 255
    stdout: ''
    stderr: |
      Missing privilege separation directory: /run/sshd
  config:
    status: absent

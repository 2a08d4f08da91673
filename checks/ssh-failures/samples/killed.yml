about: the client is killed before sshd answers its guess
origin: made
now: '2026-12-31T08:04:45Z'
samples:
  failed:
    exit: 1
    stdout: ''
  preauth:
    exit: 0
    stdout: |
      2026-12-31T08:04:39.533331+0000 web1 sshd[226]: Connection closed by authenticating user max 127.0.0.1 port 41976 [preauth]
  accepted:
    exit: 1
    stdout: ''
  keyboard:
    exit: 1
    stdout: ''
  alive:
    exit: 0
    stdout: |
      2026-12-31T08:00:55.132427+0000 web1 systemd[1]: Startup finished in 463ms.
  authlog:
    status: absent
  secure:
    status: absent
  messages:
    status: absent

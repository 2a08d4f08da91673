about: 'borg 1.2.4: the server is down'
origin: made
now: '2026-12-25T10:11:19Z'
params:
  borg_repos: [ssh://127.0.0.1/srv/borg]
samples:
  list:
    each:
    - name: ssh://127.0.0.1/srv/borg
      exit: 2
      stderr: |
        Remote: ssh: connect to host 127.0.0.1 port 22: Connection refused
        Connection closed by remote host. Is borg working on the server?

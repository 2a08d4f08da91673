about: 'restic 0.14.0: the REST server is down'
origin: made
now: '2026-12-25T10:11:17Z'
params:
  restic_repos: [rest:http://127.0.0.1:8000/nas]
samples:
  snapshots:
    each:
    - name: rest:http://127.0.0.1:8000/nas
      exit: 1
      stderr: |
        Fatal: unable to open config file: client.Head: Head "http://127.0.0.1:8000/nas/config": dial tcp 127.0.0.1:8000: connect: connection refused
        Is there a repository at the following location?
        rest:http://127.0.0.1:8000/nas/

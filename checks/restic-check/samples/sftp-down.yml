about: 'restic 0.18.1: the SFTP server is down'
origin: made
now: '2026-12-25T10:11:14Z'
params:
  restic_repos: [sftp:127.0.0.1:/restic]
samples:
  check:
    each:
    - name: sftp:127.0.0.1:/restic
      exit: 1
      stdout: |
        using temporary cache in /tmp/restic-check-cache-1331270878
      stderr: |
        subprocess ssh: ssh: connect to host 127.0.0.1 port 22: Connection refused
        Fatal: unable to open repository at sftp:127.0.0.1:/restic: unable to start the sftp session, error: error receiving version packet from server: server unexpectedly closed connection: unexpected EOF

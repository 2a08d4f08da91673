about: 'restic 0.18.1: the disk with the repository is not mounted'
origin: made
now: '2026-12-25T10:11:14Z'
params:
  restic_repos: [/srv/mnt/restic]
samples:
  snapshots:
    each:
    - name: /srv/mnt/restic
      exit: 10
      stderr: |
        {"message_type":"exit_error","code":10,"message":"Fatal: repository does not exist: unable to open config file: stat /srv/mnt/restic/config: no such file or directory\nIs there a repository at the following location?\n/srv/mnt/restic"}

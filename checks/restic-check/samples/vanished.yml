about: 'restic 0.18.1: the disk with the repository is not mounted'
origin: made
now: '2026-12-25T10:11:14Z'
params:
  restic_repos: [/srv/mnt/restic]
samples:
  check:
    each:
    - name: /srv/mnt/restic
      exit: 10
      stdout: |
        using temporary cache in /tmp/restic-check-cache-1890809648
      stderr: |
        Fatal: repository does not exist: unable to open config file: stat /srv/mnt/restic/config: no such file or directory
        Is there a repository at the following location?
        /srv/mnt/restic

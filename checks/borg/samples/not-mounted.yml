about: 'borg 1.2.4: the repository is an empty mount point'
origin: made
now: '2026-12-25T10:11:18Z'
params:
  borg_repos: [/srv/mnt]
samples:
  list:
    each:
    - name: /srv/mnt
      exit: 2
      stderr: |
        /srv/mnt is not a valid repository. Check repo config.

about: one was moved, and the disk of the other is not mounted
origin: written
now: "2026-11-22T01:00:00Z"
params: {backup_repos: [/srv/restic, /mnt/borg]}
samples:
  listed:
    each:
    - name: /srv/restic
      exit: 2
      stdout: ""
      stderr: "/bin/ls: cannot access '/srv/restic/': No such file or directory"
    - name: /mnt/borg
      exit: 0
      stdout: |
        total 0

about: neither was written for days, and the check restic says so of the first
origin: written
now: "2026-11-22T01:00:00Z"
params: {backup_repos: [/srv/restic, /srv/borg], restic_repos: [/srv/restic]}
samples:
  listed:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        total 24
        -r-------- 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 config
        drwx------ 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 data
        drwx------ 2 0 0 4096 2026-11-18 00:10:00.512000000 +0100 index
        drwx------ 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 keys
        drwx------ 2 0 0 4096 2026-11-22 01:30:00.512000000 +0100 locks
        drwx------ 2 0 0 4096 2026-11-18 00:10:00.512000000 +0100 snapshots
    - name: /srv/borg
      exit: 0
      stdout: |
        total 24
        -r-------- 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 README
        -r-------- 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 config
        drwx------ 2 0 0 4096 2026-10-01 12:00:00.512000000 +0100 data
        -r-------- 2 0 0 4096 2026-11-18 00:10:00.512000000 +0100 hints.9
        -r-------- 2 0 0 4096 2026-11-18 00:10:00.512000000 +0100 index.9
        -r-------- 2 0 0 4096 2026-11-18 00:10:00.512000000 +0100 integrity.9

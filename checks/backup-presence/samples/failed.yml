about: ls is missing
origin: written
now: "2026-11-22T01:00:00Z"
params: {backup_repos: [/srv/restic]}
samples:
  listed:
    each:
    - name: /srv/restic
      exit: 127
      stdout: ""

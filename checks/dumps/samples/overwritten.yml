about: a weekly job overwrites its only file
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
previous:
  series:
  - name: wiki.sql
    repository: /srv/dumps
    seen: [499035, 499203]
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        complete 1797735600 9000 ./wiki.sql
        end

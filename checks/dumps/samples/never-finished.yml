about: the only file has been open for two days
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
previous:
  series:
  - {name: wiki.sql, repository: /srv/dumps, unread_since: 1797994800}
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        writing 1797994800 0 ./wiki.sql
        end

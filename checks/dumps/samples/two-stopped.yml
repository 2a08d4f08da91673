about: two of three numbered databases have stopped on different days
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
previous:
  series:
  - name: db1.sql
    repository: /srv/dumps
    seen: [499323, 499347, 499371]
  - name: db2.sql
    repository: /srv/dumps
    seen: [499323, 499347, 499371]
  - name: db3.sql
    repository: /srv/dumps
    seen: [499323, 499347, 499371]
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        complete 1798167600 9000 ./db1.sql
        complete 1797994800 9000 ./db2.sql
        complete 1797735600 9000 ./db3.sql
        end

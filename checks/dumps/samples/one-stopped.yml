about: one of three numbered databases is no longer dumped
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        complete 1798167600 9000 ./db1.sql
        complete 1798167600 9000 ./db2.sql
        complete 1797908400 9000 ./db3.sql
        end

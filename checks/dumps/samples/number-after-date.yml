about: the dumps of one of two clusters have stopped
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
previous:
  series:
  - name: pg-*.sql
    repository: /srv/dumps
    seen: [499419, 499443, 499467]
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        complete 1798167600 90000 ./pg-2026-12-25-15.sql
        complete 1798081200 90000 ./pg-2026-12-24-15.sql
        complete 1797994800 90000 ./pg-2026-12-23-15.sql
        complete 1795575600 90000 ./pg-2026-11-25-14.sql
        complete 1795489200 90000 ./pg-2026-11-24-14.sql
        complete 1795402800 90000 ./pg-2026-11-23-14.sql
        end

about: one of two numbered databases with numbered weekdays has stopped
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
        complete 1798167600 90000 ./db1-5.sql
        complete 1798081200 90000 ./db1-4.sql
        complete 1797994800 90000 ./db1-3.sql
        complete 1795575600 90000 ./db2-3.sql
        complete 1795489200 90000 ./db2-2.sql
        complete 1795402800 90000 ./db2-1.sql
        end

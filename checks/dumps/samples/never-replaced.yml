about: a file without a date is old when it is first seen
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
        complete 1798167600 90000 ./wiki-2026-12-25.sql
        complete 1798081200 90000 ./wiki-2026-12-24.sql
        complete 1797994800 90000 ./wiki-2026-12-23.sql
        complete 1790391600 90000 ./shop.sql
        end

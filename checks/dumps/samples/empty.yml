about: pg_dump could not log in, and gzip has packed nothing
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
        empty 1798167600 20 ./shop-2026-12-25.sql.gz
        complete 1798081200 520000 ./shop-2026-12-24.sql.gz
        old 1797994800 510000 ./shop-2026-12-23.sql.gz
        end

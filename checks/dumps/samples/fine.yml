about: daily, weekly and rotated series, and a dump that was made by hand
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
        complete 1798167600 530000 ./shop-2026-12-25.sql.gz
        complete 1798081200 520000 ./shop-2026-12-24.sql.gz
        old 1797994800 510000 ./shop-2026-12-23.sql.gz
        complete 1797735600 90000 ./2026-12-20/etc.tar.zst
        complete 1797130800 90000 ./2026-12-13/etc.tar.zst
        complete 1796526000 90000 ./2026-12-06/etc.tar.zst
        complete 1798167600 9000 ./wiki.sql
        complete 1798081200 3000 ./wiki.sql.1.gz
        complete 1797994800 3000 ./wiki.sql.2.gz
        complete 1793847600 400000 ./before-upgrade.sql
        end

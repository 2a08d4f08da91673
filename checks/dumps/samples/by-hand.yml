about: two dumps that were made before upgrades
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
        complete 1798167600 90000 ./shop-2026-12-25.sql
        complete 1798081200 90000 ./shop-2026-12-24.sql
        complete 1797994800 90000 ./shop-2026-12-23.sql
        complete 1793847600 90000 ./before-upgrade-2026-11-05.sql
        complete 1789527600 90000 ./before-upgrade-2026-09-16.sql
        end

about: hours, days and months in the names of seven healthy series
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
        complete 1798167600 90000 ./a-2026-12-25-03.sql
        complete 1798124400 90000 ./a-2026-12-24-15.sql
        complete 1798081200 90000 ./a-2026-12-24-03.sql
        complete 1798038000 90000 ./a-2026-12-23-15.sql
        complete 1798167600 90000 ./b1-25.sql
        complete 1798081200 90000 ./b1-24.sql
        complete 1797994800 90000 ./b1-23.sql
        complete 1798167600 90000 ./b2-25.sql
        complete 1798081200 90000 ./b2-24.sql
        complete 1797994800 90000 ./b2-23.sql
        complete 1798167600 90000 ./c-12-25.sql
        complete 1797562800 90000 ./c-12-18.sql
        complete 1796958000 90000 ./c-12-11.sql
        complete 1796353200 90000 ./c-12-04.sql
        complete 1795748400 90000 ./c-11-27.sql
        complete 1795143600 90000 ./c-11-20.sql
        complete 1796094000 90000 ./d_2026-12-01_06h25m.December.d.sql.gz
        complete 1793502000 90000 ./d_2026-11-01_06h25m.November.d.sql.gz
        complete 1798167600 90000 ./5-e1.sql
        complete 1798081200 90000 ./4-e1.sql
        complete 1797994800 90000 ./3-e1.sql
        complete 1798167600 90000 ./5-e2.sql
        complete 1798081200 90000 ./4-e2.sql
        complete 1797994800 90000 ./3-e2.sql
        end

about: "the output of pg_dumpall 15 was cut short before gzip compressed it"
origin: made
now: "2027-01-01T09:02:52Z"
params:
  dump_dirs:
  - /srv/dumps
  name: web1
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 0
      stdout: |
        cut 1798786972 253757 ./all-2027-01-01.sql.gz
        complete 1798758170 283241 ./all-2026-12-31.sql.gz
        end

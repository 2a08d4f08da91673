about: "the output of pg_dumpall 15, compressed with gzip"
origin: made
now: "2027-01-01T09:02:51Z"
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
        complete 1798758170 283241 ./all-2026-12-31.sql.gz
        end

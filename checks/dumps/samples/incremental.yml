about: full and incremental archives under one name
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
        complete 1797994800 9000000 ./a-2026-12-23.tgz
        incremental 1798167600 90000 ./a-2026-12-25.tgz
        incremental 1798081200 90000 ./a-2026-12-24.tgz
        opaque 1798081200 9000000 ./b-2026-12-24.tgz.gpg
        opaque 1797476400 9000000 ./b-2026-12-17.tgz.gpg
        opaque 1798167600 90000 ./b-2026-12-25.tgz.gpg
        opaque 1797994800 90000 ./b-2026-12-23.tgz.gpg
        opaque 1797908400 90000 ./b-2026-12-22.tgz.gpg
        opaque 1797822000 90000 ./b-2026-12-21.tgz.gpg
        opaque 1797735600 90000 ./b-2026-12-20.tgz.gpg
        opaque 1797649200 90000 ./b-2026-12-19.tgz.gpg
        opaque 1797562800 90000 ./b-2026-12-18.tgz.gpg
        end

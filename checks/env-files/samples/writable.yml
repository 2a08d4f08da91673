about: everybody can write a file that they could only read before
origin: written
now: '2026-11-22T07:00:00Z'
params: {}
samples:
  files:
    exit: 0
    stdout: |2
        1294850      4 -rw-------   1 root     root           20 Nov 22 06:37 /srv/app/prod.env
        1295729      4 -rw-rw-rw-   1 root     root           20 Nov 22 06:37 /srv/media/.env
        1295728      4 -rw-r-----   1 root     root           20 Nov 22 06:37 /srv/home/.env
    stderr: ''
reference:
  env-files: |
    everybody /srv/media/.env

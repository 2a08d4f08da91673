about: redaction replaces the name of the file
origin: made
now: '2026-12-31T08:04:46Z'
samples:
  files:
    exit: 0
    stdout: |2
        2179236      0 -rw-r--r--   1 eve      eve             0 Dec 31 08:04 /srv/app/password=x1/.env
reference:
  env-files: ''

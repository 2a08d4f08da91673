about: somebody has closed a file that the reference has
origin: made
now: '2026-11-22T07:00:00Z'
params: {}
samples:
  files:
    exit: 0
    stdout: |2
        1294850      4 -rw-------   1 root     root           20 Nov 22 06:37 /srv/app/prod.env
    stderr: ''
reference:
  env-files: |
    everybody /srv/media/.env

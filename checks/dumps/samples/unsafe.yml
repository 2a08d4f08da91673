about: another account can write to the directory
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs: [/srv/dumps]
samples:
  files:
    each:
    - name: /srv/dumps
      exit: 125
      stdout: ''
      stderr: |
        it is not safe for root: another account can change /srv/dumps

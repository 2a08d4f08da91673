about: the directory is empty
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
        end

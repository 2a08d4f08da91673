about: stat prints something else
origin: written
now: '2026-11-22T06:41:07Z'
params:
  paths:
    - name: /home/pm2/.pm2
      mode: '0700'
      owner: pm2
      group: pm2
    - /srv/restic
samples:
  system:
    exit: 0
    stdout: |
      Some other text
  paths:
    each:
      - name: /home/pm2/.pm2
        exit: 0
        stdout: |
          700:pm2:pm2:/home/pm2/.pm2
      - name: /srv/restic
        exit: 0
        stdout: |
          750:root:root:/srv/restic
  open:
    exit: 0
    stdout: ''
  writable:
    exit: 0
    stdout: ''

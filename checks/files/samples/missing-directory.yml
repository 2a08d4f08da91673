about: the directory does not exist
now: '2026-11-22T02:54:22Z'
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      end
reference:
  files/srv/sandbox/motd: |
    Welcome to the estate.
    No changes on Fridays.
  files/srv/sandbox/conf/app.conf: |
    port = 8080
    workers = 4
    db_password = hunter2-real
  files/MANIFEST: |
    srv/sandbox 0755 0 0 dir -
    srv/sandbox/conf 0755 0 0 dir -
    srv/sandbox/conf/app.conf 0640 0 0 file -
    srv/sandbox/current 0777 0 0 symlink conf/app.conf
    srv/sandbox/motd 0644 0 0 file -

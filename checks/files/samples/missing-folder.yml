about: the sandbox folder does not exist
now: '2026-11-22T02:54:22Z'
params:
  scratch_dir: /tmp/gone
samples:
  tree:
    exit: 2
    stdout_base64: ''
    stderr: |
      /usr/bin/tar: /tmp/gone: Cannot open: No such file or directory
      /usr/bin/tar: Error is not recoverable: exiting now
reference:
  files/tmp/sandbox/motd: |
    Welcome to the estate.
    No changes on Fridays.
  files/tmp/sandbox/conf/app.conf: |
    port = 8080
    workers = 4
    db_password = hunter2-real
  files/MANIFEST: |
    tmp/sandbox 0755 0 0 dir -
    tmp/sandbox/conf 0755 0 0 dir -
    tmp/sandbox/conf/app.conf 0640 0 0 file -
    tmp/sandbox/current 0777 0 0 symlink conf/app.conf
    tmp/sandbox/motd 0644 0 0 file -

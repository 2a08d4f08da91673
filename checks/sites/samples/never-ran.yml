about: the publisher has not run since the boot
origin: made
now: '2026-12-29T16:50:00Z'
samples:
  status:
    exit: 1
    stderr: "/bin/cat: /run/opsdeck-site/status.json: No such file or directory\n"

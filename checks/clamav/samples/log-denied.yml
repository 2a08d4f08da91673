about: the account may not read the log
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  version:
    exit: 0
    stdout: |
      ClamAV 1.4.3/28187/Sun Nov 22 00:06:40 2026
  log:
    exit: 1
    stderr: 'tail: cannot open ''/var/log/clamav/clamav.log'' for reading: Permission denied'
  scan:
    status: absent

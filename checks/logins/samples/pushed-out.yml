about: many terminals have pushed a login from a new address out of the newest entries
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  last:
    stdout: |
      vera     pts/2        0.0.0.0          Sun Nov 22 05:13 - 05:13  (00:00)
  recent:
    stdout: |
      vera     pts/2        0.0.0.0          Sun Nov 22 05:13 - 05:13  (00:00)
      vera     pts/0        203.0.113.77     Sun Nov 22 05:12 - 05:14  (00:02)
  who:
    exit: 0
reference:
  logins: |
    vera 198.51.100.4

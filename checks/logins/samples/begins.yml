about: the name of a remote host imitates the last line
origin: written
now: '2026-12-31T08:04:48Z'
samples:
  last:
    stdout: |
      eve pts/0 it begins here Thu Dec 31 05:00 - 05:01 (00:01)
      wtmp begins Thu Dec 31 04:00:00 2026
  recent:
    status: absent
  failed:
    status: absent
  who:
    status: absent
reference:
  logins: ''

about: the node has rebooted during a drill
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "guest 101 (shop)", "directory": "101", "log": "/var/lib/opsdeck-drill/log101", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"at": "1798761600", "by": "vzdump", "files": "5", "name": "/srv/data", "type": "data"},
      {"at": "1798761600", "by": "vzdump", "files": "3553", "name": "/", "type": "data"},
      {"at": "1798768860", "outcome": "lost", "type": "end"}]}

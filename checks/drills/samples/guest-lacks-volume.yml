about: a volume of a container is in no backup
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "guest 101 (shop)", "directory": "101", "log": "/var/lib/opsdeck-drill/log101", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"name": "/srv/data", "key": "mp0", "type": "gap"},
      {"at": "1798761600", "by": "vzdump", "files": "3553", "name": "/", "type": "data"},
      {"type": "done"},
      {"at": "1798768860", "outcome": "success", "type": "end"}]}

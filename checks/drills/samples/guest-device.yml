about: a service fails in a copy that lacks a device
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "guest 101 (shop)", "directory": "101", "log": "/var/lib/opsdeck-drill/log101", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"name": "dev0", "type": "withheld"},
      {"at": "1798761600", "by": "vzdump", "files": "5", "name": "/srv/data", "type": "data"},
      {"at": "1798761600", "by": "vzdump", "files": "3553", "name": "/", "type": "data"},
      {"what": "service", "name": "redis-server.service", "type": "shortfall"},
      {"type": "done"},
      {"at": "1798768860", "outcome": "success", "type": "end"}]}

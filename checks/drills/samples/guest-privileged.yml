about: a privileged container is due
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "guest 101 (shop)", "directory": "101", "log": "/var/lib/opsdeck-drill/log101", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"why": "privileged", "type": "obstacle"},
      {"at": "1798768860", "outcome": "success", "type": "end"}]}

about: the project does not fit
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"why": "size", "needed": "90000000000", "name": "/srv/photos", "type": "obstacle"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

about: the only data is that of Redis, which no backup has
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"name": "wiki_redis", "way": "empty", "type": "data"},
      {"name": "redis", "shortfall": "", "type": "container"},
      {"type": "done"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

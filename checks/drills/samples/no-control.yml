about: the try with the live data was cut short
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"name": "wiki_images", "way": "restored", "at": "1798761600", "files": "200", "lacking": "0", "by": "restic /srv/restic", "type": "data"},
      {"name": "app", "shortfall": "ended", "exit_code": "1", "type": "container"},
      {"type": "done"},
      {"type": "control"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

about: a login is left without rights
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
      {"file": "/b/wiki.sql.gz", "named": "1", "content": "whole", "lost_rights": "1", "type": "dump"},
      {"name": "app", "shortfall": "ended", "exit_code": "1", "type": "container"},
      {"type": "done"},
      {"type": "control"},
      {"name": "app", "shortfall": "", "type": "control"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

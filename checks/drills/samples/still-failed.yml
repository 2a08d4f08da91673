about: a drill has failed, and the next one ran out of time
origin: written
now: '2027-01-01T03:00:00Z'
previous: {projects: [{directory: /srv/wiki, failure: {at: 1798000000, text: the dump /b/wiki.sql.gz is empty}}]}
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"name": "wiki_images", "way": "restored", "at": "1798761600", "files": "200", "lacking": "0", "by": "restic /srv/restic", "type": "data"},
      {"at": "1798769040", "outcome": "timeout", "type": "end"}]}

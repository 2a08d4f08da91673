about: the next major version answers with an error
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"name": "wiki_files", "way": "restored", "at": "1798761600", "files": "200", "lacking": "0", "by": "restic /srv/restic", "type": "data"},
      {"name": "app", "shortfall": "", "live_pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "type": "container"},
      {"type": "done"},
      {"at": "1798769040", "outcome": "success", "type": "end"}],
      "rehearsals": [{"update": "wiki:1@sha256:2222222222222222222222222222222222222222222222222222222222222222", "changes": {"wiki:1": {"repository": "wiki", "tag": "2"}}, "log": "/var/lib/opsdeck-drill/log-222222222222+srv+wiki", "waits": "1", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"name": "wiki_files", "way": "restored", "at": "1798761600", "files": "200", "lacking": "0", "by": "restic /srv/restic", "type": "data"},
      {"name": "app", "shortfall": "", "live_pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "type": "container"},
      {"type": "done"},
      {"at": "1798769040", "outcome": "success", "type": "end"},
      {"name": "app", "shortfall": "", "live_pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"500\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n", "type": "container"},
      {"type": "done"},
      {"at": "1798769200", "outcome": "success", "type": "end"}]}]}

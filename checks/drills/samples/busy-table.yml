about: a busy table is empty in the dump, and still has rows that are older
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
      {"name": "wiki_db", "at": "1798761600", "seconds": "5", "named": "1", "tables": "40", "found": "39", "filled": "20", "emptied": "2", "fewer": [{"rows": "5", "changed": "1798761699"}, {"rows": "80", "copy": "0", "old": "60", "changed": "1798761699"}, {"rows": "900", "copy": "300", "changed": "1798761699"}], "type": "database"},
      {"name": "app", "shortfall": "", "live_pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n{\"of\":\"app:80\",\"page\":\"/\",\"kind\":\"image\",\"part\":\"#2\",\"status\":\"200\",\"type\":\"image/png\"}\n", "pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n{\"of\":\"app:80\",\"page\":\"/\",\"kind\":\"image\",\"part\":\"#2\",\"status\":\"200\",\"type\":\"image/png\"}\n", "type": "container"},
      {"type": "done"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

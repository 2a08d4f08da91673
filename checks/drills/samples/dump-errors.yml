about: the dump has all rows, but an index cannot be made
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "log": "/var/lib/opsdeck-drill/log+srv+wiki", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"newest": "1798761600", "lacks": [], "type": "backups"},
      {"file": "/b/wiki.sql.gz", "named": "1", "content": "whole", "errors": "1", "type": "dump"},
      {"name": "wiki_db", "at": "1798761600", "seconds": "5", "named": "1", "tables": "40", "found": "40", "filled": "20", "emptied": "0", "fewer": [], "type": "database"},
      {"name": "app", "shortfall": "", "live_pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n{\"of\":\"app:80\",\"page\":\"/\",\"kind\":\"image\",\"part\":\"#2\",\"status\":\"200\",\"type\":\"image/png\"}\n", "pages": "{\"of\":\"app:80\",\"page\":\"/\",\"status\":\"200\",\"type\":\"text/html\",\"size\":\"9000\",\"title\":\"#1\"}\n{\"of\":\"app:80\",\"page\":\"/\",\"kind\":\"image\",\"part\":\"#2\",\"status\":\"200\",\"type\":\"image/png\"}\n", "type": "container"},
      {"type": "done"},
      {"at": "1798769040", "outcome": "success", "type": "end"}]}

about: Caddy's admin API is off, and only root can read its file
origin: made
now: "2026-12-31T19:18:30Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","ms":"1","name":"caddy:80","result":"answered","scope":"network","text":"HTTP 308","unit":"caddy.service","url":"http://localhost:80/"}
      {"skipped":"caddy","text":"its configuration cannot be read"}
    stderr: |
      Error: reading input file: open /etc/caddy/Caddyfile: permission denied
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","ms":"1","name":"caddy:80","result":"answered","text":"accepts connections"}
reference:
  services: |
    caddy:80 ok reachable unit=caddy.service
    https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000

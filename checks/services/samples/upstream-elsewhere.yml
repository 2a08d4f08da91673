about: the program behind a site runs on another host and has stopped, so a restart of the proxy would not help
origin: made
now: "2026-12-31T19:17:29Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","name":"http://wiki.example/","result":"error","scope":"network","text":"HTTP 502","unit":"nginx.service","upstream":"192.0.2.15:8080","url":"http://wiki.example:80/"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","ms":"60","name":"http://wiki.example/","result":"answered","text":"accepts connections"}
reference:
  services: |
    http://wiki.example/ ok reachable unit=nginx.service upstream=192.0.2.15:8080

about: a program and its proxy have moved to another port
origin: made
now: "2026-12-31T19:18:22Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"backend":"app.service","bans":"1","flaws":"untrusted","ms":"200","name":"https://wiki.example/","result":"answered","scope":"network","text":"HTTP 200","unit":"caddy.service","upstream":"localhost:7001","url":"https://wiki.example:443/"}
      {"bans":"1","ms":"1","name":"app:7001","result":"answered","text":"HTTP 200","unit":"app.service","url":"http://shop.example:7001/"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","flaws":"untrusted","ms":"97","name":"https://wiki.example/","result":"answered","text":"accepts TLS connections"}
reference:
  services: |
    app:7000 ok loopback unit=app.service
    https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000

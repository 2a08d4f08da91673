about: the program behind Apache and Caddy has stopped, and the earlier run knew its unit
origin: made
now: "2026-12-31T19:17:29Z"
previous: {period: 249824, services: [{name: "https://wiki.example/", backend: app.service, bar: "········■x■■"}]}
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","fault":"nothing listens on localhost:7000","name":"https://shop.example:8443/api/","result":"error","scope":"network","text":"HTTP 503","unit":"apache2.service","upstream":"localhost:7000","url":"https://shop.example:8443/api/"}
      {"bans":"1","fault":"nothing listens on localhost:7000","name":"https://wiki.example/","result":"error","scope":"network","text":"HTTP 502","unit":"caddy.service","upstream":"localhost:7000","url":"https://wiki.example:443/"}
      {"bans":"1","name":"http://localhost:7000/","result":"unreachable","text":"connection refused","unlisted":"1","url":"http://localhost:7000/"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","flaws":"untrusted","ms":"60","name":"https://shop.example:8443/api/","result":"answered","text":"accepts TLS connections"}
      {"connect_only":"1","flaws":"untrusted","ms":"60","name":"https://wiki.example/","result":"answered","text":"accepts TLS connections"}
reference:
  services: |
    app:7000 ok loopback unit=app.service
    https://shop.example:8443/api/ untrusted reachable unit=apache2.service upstream=localhost:7000
    https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000

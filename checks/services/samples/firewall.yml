about: nftables drops the ports 53 and 443
origin: made
now: "2026-12-31T19:18:02Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","ms":"7","name":"dnsmasq:53","result":"answered","scope":"network","text":"resolves names","unit":"dnsmasq.service","url":"dns://localhost:53/"}
      {"backend":"app.service","bans":"1","flaws":"untrusted","ms":"47","name":"https://wiki.example/","result":"answered","scope":"network","text":"HTTP 200","unit":"caddy.service","upstream":"localhost:7000","url":"https://wiki.example:443/"}
  bastion:
    exit: 0
    stdout: |
      {"name":"dnsmasq:53","result":"unreachable","text":"no answer to a DNS query"}
      {"connect_only":"1","name":"https://wiki.example/","result":"unreachable","text":"connection timed out"}
reference:
  services: |
    dnsmasq:53 ok reachable unit=dnsmasq.service
    https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000

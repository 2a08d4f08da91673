about: a redirect loop, a wrong certificate, Redis with a password, and one of two programs on port 53 has stopped
origin: made
now: "2026-12-31T19:17:46Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","flaws":"no-recursion","ms":"1","name":"dnsmasq:53","result":"answered","scope":"network","text":"answers DNS queries","unit":"dnsmasq.service","url":"dns://localhost:53/"}
      {"bans":"1","flaws":"bad-redirect","ms":"1","name":"http://blog.example:8080/","result":"answered","scope":"network","text":"HTTP 302","unit":"nginx.service","url":"http://blog.example:8080/"}
      {"bans":"1","flaws":"wrong-name,untrusted","ms":"153","name":"https://shop.example:8443/","result":"answered","scope":"network","text":"HTTP 200","unit":"apache2.service","url":"https://shop.example:8443/"}
      {"bans":"1","ms":"8","name":"redis-server:6379","result":"answered","text":"answers PING","unit":"redis-server.service","url":"redis://localhost:6379/"}
  bastion:
    exit: 0
    stdout: |
      {"flaws":"no-recursion","ms":"1","name":"dnsmasq:53","result":"answered","text":"answers DNS queries"}
      {"connect_only":"1","ms":"1","name":"http://blog.example:8080/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","flaws":"wrong-name,untrusted","ms":"108","name":"https://shop.example:8443/","result":"answered","text":"accepts TLS connections"}
reference:
  services: |
    dnsmasq:53 ok reachable unit=dnsmasq.service
    http://blog.example:8080/ ok reachable unit=nginx.service
    https://shop.example:8443/ untrusted reachable unit=apache2.service
    redis-server:6379 ok loopback unit=redis-server.service
    unbound:53 ok loopback unit=unbound.service

about: php-fpm is down, a certificate has expired, Redis cannot save, and a page has lost its text
origin: made
now: "2026-12-31T19:17:39Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","name":"http://blog.example:8080/","result":"error","scope":"network","text":"HTTP 502","unit":"nginx.service","url":"http://blog.example:8080/"}
      {"bans":"1","name":"https://shop.example:8443/","result":"error","scope":"network","text":"the certificate has expired","unit":"apache2.service","url":"https://shop.example:8443/"}
      {"bans":"1","name":"redis-server:6379","result":"error","text":"MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Com","unit":"redis-server.service","url":"redis://localhost:6379/"}
      {"bans":"1","name":"http://localhost:7000/","result":"error","text":"HTTP 200, but without the expected text","unlisted":"1","url":"http://localhost:7000/"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","ms":"1","name":"http://blog.example:8080/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","name":"https://shop.example:8443/","result":"error","text":"the certificate has expired"}
      {"external":"1","name":"http://10.214.1.10:8080/","result":"error","text":"HTTP 502"}
reference:
  services: |
    http://blog.example:8080/ ok reachable unit=nginx.service
    https://shop.example:8443/ untrusted reachable unit=apache2.service
    redis-server:6379 ok loopback unit=redis-server.service

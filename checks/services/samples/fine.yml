about: Apache, Caddy, nginx and other services, with fail2ban and three entries in the param urls
origin: made
now: "2026-12-31T19:16:38Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","name":"apache2:81","scope":"network","unit":"apache2.service"}
      {"bans":"1","name":"apache2:82","scope":"network","unit":"apache2.service"}
      {"bans":"1","name":"apache2:8443","scope":"network","unit":"apache2.service"}
      {"bans":"1","ms":"19","name":"app:7000","result":"answered","text":"HTTP 200","unit":"app.service","url":"http://shop.example:7000/"}
      {"bans":"1","name":"caddy:2019","unit":"caddy.service"}
      {"bans":"1","name":"caddy:443","scope":"network","unit":"caddy.service"}
      {"backend":"app.service","bans":"1","flaws":"untrusted","ms":"116","name":"caddy:444","result":"answered","scope":"network","text":"HTTP 200","unit":"caddy.service","upstream":"localhost:7000","url":"https://localhost:444/"}
      {"bans":"1","ms":"7","name":"caddy:80","result":"answered","scope":"network","text":"HTTP 308","unit":"caddy.service","url":"http://localhost:80/"}
      {"bans":"1","name":"caddy:83","scope":"network","unit":"caddy.service"}
      {"bans":"1","ms":"2","name":"dnsmasq:53","result":"answered","scope":"network","text":"resolves names","unit":"dnsmasq.service","url":"dns://localhost:53/"}
      {"bans":"1","ms":"7","name":"http://blog.example:8080/","result":"answered","scope":"network","text":"HTTP 200","unit":"nginx.service","url":"http://blog.example:8080/"}
      {"bans":"1","flaws":"403","ms":"1","name":"http://closed.example:81/","result":"answered","scope":"network","text":"HTTP 403","unit":"apache2.service","url":"http://closed.example:81/"}
      {"bans":"1","flaws":"403","ms":"1","name":"http://closed.example:82/","result":"answered","scope":"network","text":"HTTP 403","unit":"apache2.service","url":"http://closed.example:82/"}
      {"bans":"1","ms":"1","name":"http://plain.example:83/","result":"answered","scope":"network","text":"HTTP 200","unit":"caddy.service","url":"http://plain.example:83/"}
      {"bans":"1","ms":"1","name":"http://shop.example:81/","result":"answered","scope":"network","text":"HTTP 302","unit":"apache2.service","url":"http://shop.example:81/"}
      {"bans":"1","ms":"1","name":"http://staff.example:8080/","result":"answered","scope":"network","text":"HTTP 401","unit":"nginx.service","url":"http://staff.example:8080/"}
      {"bans":"1","flaws":"untrusted","ms":"40","name":"https://shop.example:8443/","result":"answered","scope":"network","text":"HTTP 200","unit":"apache2.service","url":"https://shop.example:8443/"}
      {"backend":"app.service","bans":"1","flaws":"untrusted","ms":"69","name":"https://shop.example:8443/api/","result":"answered","scope":"network","text":"HTTP 200","unit":"apache2.service","upstream":"localhost:7000","url":"https://shop.example:8443/api/"}
      {"backend":"app.service","bans":"1","flaws":"untrusted","ms":"125","name":"https://wiki.example/","result":"answered","scope":"network","text":"HTTP 200","unit":"caddy.service","upstream":"localhost:7000","url":"https://wiki.example:443/"}
      {"bans":"1","name":"mariadb:3306","scope":"network","unit":"mariadb.service"}
      {"bans":"1","name":"nginx:8080","scope":"network","unit":"nginx.service"}
      {"bans":"1","name":"printer:9100","scope":"network","unit":"printer.service"}
      {"bans":"1","ms":"3","name":"redis-server:6379","result":"answered","text":"answers PING","unit":"redis-server.service","url":"redis://localhost:6379/"}
      {"bans":"1","name":"ssh:22","scope":"network","unit":"ssh.service"}
      {"bans":"1","name":"systemd:8000","scope":"network"}
      {"bans":"1","ms":"1","name":"unbound:53","result":"answered","text":"resolves names","unit":"unbound.service","url":"dns://localhost:53/"}
      {"bans":"1","ms":"20","name":"http://blog.example:8080/index.php","result":"answered","scope":"network","text":"HTTP 200","unit":"nginx.service","unlisted":"1","url":"http://blog.example:8080/index.php"}
      {"bans":"1","ms":"1","name":"http://localhost:7000/","result":"answered","text":"HTTP 200","unlisted":"1","url":"http://localhost:7000/"}
      {"skipped":"*.closed.example /","text":"its name or path is a pattern"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","flaws":"untrusted","ms":"153","name":"caddy:444","result":"answered","text":"accepts TLS connections"}
      {"connect_only":"1","ms":"1","name":"caddy:80","result":"answered","text":"accepts connections"}
      {"ms":"7","name":"dnsmasq:53","result":"answered","text":"resolves names"}
      {"connect_only":"1","ms":"1","name":"http://blog.example:8080/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","ms":"1","name":"http://closed.example:81/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","ms":"1","name":"http://closed.example:82/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","ms":"1","name":"http://plain.example:83/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","ms":"1","name":"http://shop.example:81/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","ms":"1","name":"http://staff.example:8080/","result":"answered","text":"accepts connections"}
      {"connect_only":"1","flaws":"untrusted","ms":"132","name":"https://shop.example:8443/","result":"answered","text":"accepts TLS connections"}
      {"connect_only":"1","flaws":"untrusted","ms":"160","name":"https://shop.example:8443/api/","result":"answered","text":"accepts TLS connections"}
      {"connect_only":"1","flaws":"untrusted","ms":"100","name":"https://wiki.example/","result":"answered","text":"accepts TLS connections"}
      {"connect_only":"1","ms":"1","name":"http://blog.example:8080/index.php","result":"answered","text":"accepts connections"}
      {"external":"1","ms":"10","name":"http://10.214.1.10:8080/","result":"answered","text":"HTTP 200"}
reference:
  services: |
    apache2:81 open network unit=apache2.service
    apache2:82 open network unit=apache2.service
    apache2:8443 open network unit=apache2.service
    app:7000 ok loopback unit=app.service
    caddy:2019 open loopback unit=caddy.service
    caddy:443 open network unit=caddy.service
    caddy:80 ok reachable unit=caddy.service
    caddy:83 open network unit=caddy.service
    dnsmasq:53 ok reachable unit=dnsmasq.service
    http://blog.example:8080/ ok reachable unit=nginx.service
    http://closed.example:81/ 403 reachable unit=apache2.service
    http://closed.example:82/ 403 reachable unit=apache2.service
    http://plain.example:83/ ok reachable unit=caddy.service
    http://shop.example:81/ ok reachable unit=apache2.service
    http://staff.example:8080/ ok reachable unit=nginx.service
    https://shop.example:8443/ untrusted reachable unit=apache2.service
    https://shop.example:8443/api/ untrusted reachable unit=apache2.service upstream=localhost:7000
    https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000
    mariadb:3306 open network unit=mariadb.service
    nginx:8080 open network unit=nginx.service
    printer:9100 open network unit=printer.service
    redis-server:6379 ok loopback unit=redis-server.service
    ssh:22 open network unit=ssh.service
    systemd:8000 open network
    unbound:53 ok loopback unit=unbound.service
    caddy:444 untrusted reachable unit=caddy.service upstream=localhost:7000

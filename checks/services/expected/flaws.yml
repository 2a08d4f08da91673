state: crit
summary: "dnsmasq:53: answers DNS queries, but it does not resolve example.com; http://blog.example:8080/: HTTP 302, but it redirects in a loop or to a port without this site; https://shop.example:8443/: HTTP 200, but the certificate is for another name, and the certificate is not trusted; unbound:53: no longer listens"
items:
  - {name: "dnsmasq:53", state: "crit", text: "answers DNS queries, but it does not resolve example.com"}
  - {name: "http://blog.example:8080/", state: "crit", text: "HTTP 302, but it redirects in a loop or to a port without this site"}
  - {name: "https://shop.example:8443/", state: "crit", text: "HTTP 200, but the certificate is for another name, and the certificate is not trusted"}
  - {name: "redis-server:6379", state: "ok", text: "answers PING"}
  - {name: "unbound:53", state: "crit", text: "no longer listens"}
diff:
  - "--- refs: services"
  - "+dnsmasq:53 no-recursion reachable unit=dnsmasq.service"
  - "-dnsmasq:53 ok reachable unit=dnsmasq.service"
  - "+http://blog.example:8080/ bad-redirect reachable unit=nginx.service"
  - "-http://blog.example:8080/ ok reachable unit=nginx.service"
  - "-https://shop.example:8443/ untrusted reachable unit=apache2.service"
  - "+https://shop.example:8443/ wrong-name,untrusted reachable unit=apache2.service"
  - "-unbound:53 ok loopback unit=unbound.service"
  - "# 1 lines are the same"

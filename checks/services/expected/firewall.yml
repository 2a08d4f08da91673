state: crit
summary: "dnsmasq:53: from the bastion: no answer to a DNS query; https://wiki.example/: from the bastion: connection timed out"
diff:
  - "--- refs: services"
  - "+dnsmasq:53 ok network unit=dnsmasq.service"
  - "-dnsmasq:53 ok reachable unit=dnsmasq.service"
  - "+https://wiki.example/ untrusted network unit=caddy.service upstream=localhost:7000"
  - "-https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000"

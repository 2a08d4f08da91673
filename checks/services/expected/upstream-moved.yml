state: drift
summary: "2 not in the reference, 2 missing: -app:7000 ok loopback unit=app.service; +app:7001 ok loopback unit=app.service; -https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000"
diff:
  - "--- refs: services"
  - "-app:7000 ok loopback unit=app.service"
  - "+app:7001 ok loopback unit=app.service"
  - "-https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7000"
  - "+https://wiki.example/ untrusted reachable unit=caddy.service upstream=localhost:7001"

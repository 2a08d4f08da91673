state: crit
summary: "https://shop.example:8443/api/: HTTP 503; nothing listens on localhost:7000; https://wiki.example/: HTTP 502; nothing listens on localhost:7000; http://localhost:7000/: connection refused; app:7000: no longer listens"
columns:
  "https://shop.example:8443/api/": {24h: "···········x", unit: "apache2.service"}
  "https://wiki.example/": {24h: "·······■x■■x", unit: "app.service"}
  "http://localhost:7000/": {24h: "···········x"}
  "app:7000": {24h: "···········x", unit: "app.service"}
items:
  - {name: "https://shop.example:8443/api/", state: "crit", text: "HTTP 503; nothing listens on localhost:7000"}
  - {name: "https://wiki.example/", state: "crit", text: "HTTP 502; nothing listens on localhost:7000"}
  - {name: "http://localhost:7000/", state: "crit", text: "connection refused"}
  - {name: "app:7000", state: "crit", text: "no longer listens"}
diff:
  - "--- refs: services"
  - "-app:7000 ok loopback unit=app.service"
  - "# 2 lines are the same"

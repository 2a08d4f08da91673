state: crit
summary: "http://wiki.example/: HTTP 502; its upstream 192.0.2.15:8080 fails"
columns:
  "http://wiki.example/": {24h: "···········x", unit: "nginx.service", unfit: "restart start"}

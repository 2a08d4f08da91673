state: crit
summary: "http://shop.example/: HTTP 502; its database db has stopped, and its container shop keeps restarting; http://blog.example/: HTTP 502; store, which it needs, is frozen, and its container blog has stopped"
columns:
  "http://shop.example/": {24h: "···········x", container: db}
  "http://blog.example/": {24h: "···········x", container: store}
  "shop:80/inside": {24h: "···········x", container: db}

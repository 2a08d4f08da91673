state: crit
summary: "http://shop.example/: HTTP 500; its container shop is up, and its database db has stopped; http://photos.example/: only its login answers; its container photos has left the proxy's network; http://blog.example/: HTTP 502; its container blog answers, but proxy does not reach it, and may have its old address; http://php.example:81/: HTTP 502; php8.4-fpm.service does not listen"
columns:
  "http://shop.example/": {24h: "···········x", container: db}
  "shop:80/inside": {24h: "···········x", container: db}
  "http://photos.example/": {ms: 1, 24h: "···········x", container: photos}
  "http://blog.example/": {24h: "···········x", container: proxy}
  "blog:80/inside": {ms: 1, 24h: "···········■", container: blog}
  "http://nas.example/": {24h: "···········■", container: proxy}
  "http://php.example:81/": {24h: "···········x", unit: php8.4-fpm.service}

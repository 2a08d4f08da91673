state: crit
summary: "http://blog.example:8080/: HTTP 502; https://shop.example:8443/: the certificate has expired; redis-server:6379: MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Com; http://localhost:7000/: HTTP 200, but without the expected text; and 1 more"
items:
  - {name: "http://blog.example:8080/", state: "crit", text: "HTTP 502"}
  - {name: "https://shop.example:8443/", state: "crit", text: "the certificate has expired"}
  - {name: "redis-server:6379", state: "crit", text: "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Com"}
  - {name: "http://localhost:7000/", state: "crit", text: "HTTP 200, but without the expected text"}
  - {name: "http://10.214.1.10:8080/", state: "crit", text: "HTTP 502"}

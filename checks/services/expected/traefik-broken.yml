state: crit
summary: "https://vault.example/index.html: HTTP 404, but the certificate is for another name, and the certificate is not trusted; wiki:8080: published from port 8080, but nothing listens there in the container; http://blog.example/: no longer served"
items:
  - {name: "https://vault.example/index.html", state: "crit", text: "HTTP 404, but the certificate is for another name, and the certificate is not trusted"}
  - {name: "wiki:8080", state: "crit", text: "published from port 8080, but nothing listens there in the container"}
  - {name: "http://blog.example/", state: "crit", text: "no longer served"}
diff:
  - "--- refs: services"
  - "-http://blog.example/ ok reachable container=blog project=blog"
  - "+https://vault.example/index.html 404,wrong-name,untrusted reachable container=vault"
  - "-https://vault.example/index.html wrong-name,untrusted reachable container=vault"
  - "-wiki:8080 ok reachable container=wiki"
  - "+wiki:8080 unused reachable container=wiki"

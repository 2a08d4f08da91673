state: ok
summary: "5 services, 3 of them probed; 1 suggestion"
items:
  - {name: "http://blog.example/", state: "ok", text: "HTTP 200"}
  - {name: "http://www.example/", state: "ok", text: "HTTP 200"}
  - {name: "https://vault.example/index.html", state: "ok", text: "HTTP 200, but the certificate is for another name, and the certificate is not trusted"}
  - {name: "traefik:443", state: "ok", text: "listens; not probed"}
  - {name: "traefik:80", state: "ok", text: "listens; not probed"}
  - {name: "traefik.http.routers.x", state: "suggestion", text: "not probed: only rules with Host and Path, on the ports 80 and 443, are understood; if it has a page that answers GET, add its URL to the param urls"}

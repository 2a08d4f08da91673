state: ok
summary: "4 services, 3 of them probed; 1 suggestion"
items:
  - {name: "notes:8081", state: "ok", text: "HTTP 200"}
  - {name: "proxy:80", state: "ok", text: "HTTP 200"}
  - {name: "ssh:22", state: "ok", text: "listens; not probed"}
  - {name: "wiki:8080", state: "ok", text: "HTTP 200"}
  - {name: "proxy", state: "suggestion", text: "not probed: the sites of a web server in a container are not found; if it has a page that answers GET, add its URL to the param urls"}

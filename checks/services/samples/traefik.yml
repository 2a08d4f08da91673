about: Traefik 3.7 with Docker labels and its default certificate
origin: made
now: "2026-12-31T19:17:47Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"blog","ms":"26","name":"http://blog.example/","project":"blog","result":"answered","scope":"network","text":"HTTP 200","url":"http://blog.example:80/"}
      {"container":"blog","ms":"18","name":"http://www.example/","project":"blog","result":"answered","scope":"network","text":"HTTP 200","url":"http://www.example:80/"}
      {"container":"vault","name":"https://vault.example/index.html","scope":"network","url":"https://vault.example:443/index.html"}
      {"container":"traefik","name":"traefik:443","scope":"network"}
      {"container":"traefik","name":"traefik:80","scope":"network"}
      {"skipped":"traefik.http.routers.x","text":"only rules with Host and Path, on the ports 80 and 443, are understood"}
  bastion:
    exit: 0
    stdout: |
      {"ms":"13","name":"http://blog.example/","result":"answered","text":"HTTP 200"}
      {"ms":"79","name":"http://www.example/","result":"answered","text":"HTTP 200"}
      {"flaws":"wrong-name,untrusted","ms":"120","name":"https://vault.example/index.html","result":"answered","text":"HTTP 200"}
reference:
  services: |
    http://blog.example/ ok reachable container=blog project=blog
    http://www.example/ ok reachable container=blog project=blog
    https://vault.example/index.html wrong-name,untrusted reachable container=vault
    traefik:443 open network container=traefik
    traefik:80 open network container=traefik

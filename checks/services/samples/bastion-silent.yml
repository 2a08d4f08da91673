about: the host leaves TLS to the bastion, which prints nothing
origin: written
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
      {"container":"vault","name":"https://vault.example/index.html","scope":"network","url":"https://vault.example:443/index.html"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    http://blog.example/ ok reachable container=blog project=blog
    https://vault.example/index.html wrong-name,untrusted reachable container=vault

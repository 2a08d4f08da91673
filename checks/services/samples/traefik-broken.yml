about: one container has stopped, one has lost its network, and one publishes the wrong port
origin: made
now: "2026-12-31T19:18:05Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"vault","name":"https://vault.example/index.html","scope":"network","url":"https://vault.example:443/index.html"}
      {"container":"wiki","flaws":"unused","name":"wiki:8080","result":"answered","scope":"network","text":"published from port 8080"}
  bastion:
    exit: 0
    stdout: |
      {"flaws":"404,wrong-name,untrusted","ms":"95","name":"https://vault.example/index.html","result":"answered","text":"HTTP 404"}
reference:
  services: |
    wiki:8080 ok reachable container=wiki
    http://blog.example/ ok reachable container=blog project=blog
    https://vault.example/index.html wrong-name,untrusted reachable container=vault

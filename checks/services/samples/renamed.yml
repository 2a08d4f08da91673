about: another container has taken over a port
origin: made
now: "2026-12-31T19:18:22Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"wiki2","ms":"12","name":"wiki2:8080","result":"answered","scope":"network","text":"HTTP 200","url":"http://localhost:8080/"}
  bastion:
    exit: 0
    stdout: |
      {"ms":"2","name":"wiki2:8080","result":"answered","text":"HTTP 200"}
reference:
  services: |
    wiki:8080 ok reachable container=wiki

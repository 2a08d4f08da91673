about: a port is now published on 127.0.0.1 only
origin: made
now: "2026-12-31T19:18:30Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"wiki","ms":"2","name":"wiki:8080","result":"answered","text":"HTTP 200","url":"http://localhost:8080/"}
  bastion:
    exit: 0
    stdout: ""
reference:
  services: |
    wiki:8080 ok reachable container=wiki

about: the bar does not guess what happened in a long pause
origin: made
now: "2026-12-31T19:16:46Z"
previous:
  period: 249821
  services: [{name: "wiki:8080", state: crit, bar: "··········■x"}, {name: "notes:8081", state: ok, bar: "··········■■"}]
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"notes","ms":"1","name":"notes:8081","result":"answered","text":"HTTP 200","url":"http://localhost:8081/"}
      {"container":"wiki","ms":"4","name":"wiki:8080","result":"answered","scope":"network","text":"HTTP 200","url":"http://localhost:8080/"}
  bastion:
    exit: 0
    stdout: |
      {"ms":"17","name":"wiki:8080","result":"answered","text":"HTTP 200"}
reference:
  services: |
    notes:8081 ok loopback container=notes
    wiki:8080 ok reachable container=wiki

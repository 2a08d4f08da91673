about: Docker 20.10 and Podman 4.3, with nginx in a container
origin: made
now: "2026-12-31T19:16:46Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"container":"notes","ms":"1","name":"notes:8081","result":"answered","text":"HTTP 200","url":"http://localhost:8081/"}
      {"container":"proxy","ms":"1","name":"proxy:80","result":"answered","scope":"network","text":"HTTP 200","url":"http://localhost:80/"}
      {"name":"ssh:22","scope":"network","unit":"ssh.service"}
      {"container":"wiki","ms":"4","name":"wiki:8080","result":"answered","scope":"network","text":"HTTP 200","url":"http://localhost:8080/"}
      {"skipped":"proxy","text":"the sites of a web server in a container are not found"}
  bastion:
    exit: 0
    stdout: |
      {"ms":"19","name":"proxy:80","result":"answered","text":"HTTP 200"}
      {"ms":"17","name":"wiki:8080","result":"answered","text":"HTTP 200"}
reference:
  services: |
    notes:8081 ok loopback container=notes
    proxy:80 ok reachable container=proxy
    ssh:22 open network unit=ssh.service
    wiki:8080 ok reachable container=wiki

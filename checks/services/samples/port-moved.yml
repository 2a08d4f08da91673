about: one container has moved to another published port, and another has closed its own
origin: written
now: "2027-01-08T10:00:00Z"
samples:
  listeners: {exit: 0, stdout: "/run/opsdeck-listeners\n"}
  host:
    exit: 0
    stdout: |
      {"container":"charts","ms":"1","name":"charts:3003","published":"1","result":"answered","text":"HTTP 200","url":"http://localhost:3003/"}
      {"container":"wiki","ms":"1","name":"wiki:80/inside","result":"answered","text":"HTTP 200","url":"http://localhost:80/"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    charts:3002 ok loopback container=charts
    wiki:8080 ok loopback container=wiki

about: an account has opened more sockets than are listed
origin: made
now: "2026-12-31T19:18:30Z"
samples:
  listeners: {exit: 0, stdout: /run/opsdeck-listeners}
  host:
    exit: 0
    stdout: |
      {"incomplete":"1"}
      {"ms":"1","name":"nginx:80","result":"answered","text":"HTTP 200","unit":"nginx.service","url":"http://localhost:80/"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    app:8080 ok loopback unit=app.service
    nginx:80 ok loopback unit=nginx.service

about: nothing has been adopted yet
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
      {"name":"ssh:22","scope":"network","unit":"ssh.service"}
      {"container":"wiki","ms":"4","name":"wiki:8080","result":"answered","scope":"network","text":"HTTP 200","url":"http://localhost:8080/"}
  bastion:
    exit: 0
    stdout: |
      {"ms":"17","name":"wiki:8080","result":"answered","text":"HTTP 200"}

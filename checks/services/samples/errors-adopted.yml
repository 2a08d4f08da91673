about: an error stays one after an adoption, and even if it is written into the reference
origin: made
now: "2026-12-31T19:17:39Z"
samples:
  listeners:
    exit: 0
    stdout: |
      /run/opsdeck-listeners
  host:
    exit: 0
    stdout: |
      {"bans":"1","name":"http://blog.example:8080/","result":"error","scope":"network","text":"HTTP 502","unit":"nginx.service","url":"http://blog.example:8080/"}
      {"bans":"1","name":"redis-server:6379","result":"error","text":"MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Com","unit":"redis-server.service","url":"redis://localhost:6379/"}
  bastion:
    exit: 0
    stdout: |
      {"connect_only":"1","ms":"1","name":"http://blog.example:8080/","result":"answered","text":"accepts connections"}
reference:
  services: |
    http://blog.example:8080/ 502 reachable unit=nginx.service
    redis-server:6379 open loopback unit=redis-server.service

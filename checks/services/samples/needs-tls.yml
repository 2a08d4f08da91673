about: a port that needs TLS was adopted with the status 400
origin: made
now: "2026-12-31T19:16:46Z"
samples:
  listeners: {exit: 0, stdout: "/run/opsdeck-listeners\n"}
  host:
    exit: 0
    stdout: |
      {"name":"node:8920","scope":"network","result":"answered","text":"listens","flaws":"not-http"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    node:8920 400 network

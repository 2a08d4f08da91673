state: ok
summary: "sudo lines to renew (they allow more than is needed): run `opsdeck host enrol`"
metrics:
  nopasswd: 1.0

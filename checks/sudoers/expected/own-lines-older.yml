state: ok
summary: "sudo lines to renew (they allow more than is needed): run `opsdeck enrol`"
metrics:
  nopasswd: 1.0

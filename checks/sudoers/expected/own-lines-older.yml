state: ok
summary: "2 files as in the reference, 1 NOPASSWD line"
metrics:
  nopasswd: 1.0

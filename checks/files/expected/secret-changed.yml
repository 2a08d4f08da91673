state: drift
summary: "/tmp/sandbox/conf/app.conf: +1 -1; /tmp/sandbox/motd: +1 -0"
metrics:
  files: 2.0
  bytes: 114.0
diff:
  - "--- tmp/sandbox/conf/app.conf"
  - " port = 8080"
  - " workers = 4"
  - "-db_password = [secret-660bf7df480f]"
  - "+db_password = [secret-006ced649483]"
  - "--- tmp/sandbox/motd"
  - " Welcome to the estate."
  - " No changes on Fridays."
  - "+Call vera first."

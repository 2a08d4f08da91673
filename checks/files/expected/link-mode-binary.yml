state: drift
summary: "/tmp/sandbox/blob: not in the reference, file 0644 0:0, contents differ; /tmp/sandbox/conf/app.conf: mode 0640 -> 0666, +1 -1; /tmp/sandbox/current: link conf/app.conf -> /etc/shadow; and 1 more"
metrics:
  files: 3.0
  bytes: 370.0
diff:
  - "--- tmp/sandbox/blob"
  - "# not in the reference"
  - "# file 0644 0:0"
  - "# not there before"
  - "# binary, 0 bytes before, 256 bytes after"
  - "--- tmp/sandbox/conf/app.conf"
  - "# mode 0640 -> 0666"
  - " port = 8080"
  - " workers = 4"
  - "-db_password = [secret-660bf7df480f]"
  - "+db_password = [secret-006ced649483]"
  - "--- tmp/sandbox/current"
  - "# link conf/app.conf -> /etc/shadow"
  - "--- tmp/sandbox/motd"
  - " Welcome to the estate."
  - " No changes on Fridays."
  - "+Call vera first."

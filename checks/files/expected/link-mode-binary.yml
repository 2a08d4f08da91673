state: drift
summary: "/srv/sandbox/blob: not in the reference, file 0644 0:0, private; /srv/sandbox/current: link conf/app.conf -> motd; /srv/sandbox/motd: mode 0644 -> 0666"
metrics:
  files: 3.0
diff:
- "--- srv/sandbox/blob"
- "# not in the reference"
- "# file 0644 0:0"
- "# not there before"
- "+[secret-1b4ef26a32c6]"
- "--- srv/sandbox/current"
- "# link conf/app.conf -> motd"
- "--- srv/sandbox/motd"
- "# mode 0644 -> 0666"

state: drift
summary: "/srv/sandbox/creds: not in the reference, file 0600 0:0, private"
metrics:
  files: 3.0
diff:
- "--- srv/sandbox/creds"
- "# not in the reference"
- "# file 0600 0:0"
- "# not there before"
- "+[secret-afb24208dfa0]"

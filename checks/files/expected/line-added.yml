state: drift
summary: "/srv/sandbox/motd: +1 -0"
metrics:
  files: 2.0
diff:
- "--- srv/sandbox/motd"
- " Welcome to the estate."
- " No changes on Fridays."
- "+Call vera first."

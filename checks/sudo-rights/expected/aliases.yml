state: warn
summary: "max (www-data) NOPASSWD /usr/bin/less: the program can start a shell; 1 not in the reference: +max (www-data) NOPASSWD /usr/bin/less"
items:
  - name: max (www-data) NOPASSWD /usr/bin/less
    state: warn
    text: the program can start a shell
metrics:
  rights: 9.0
diff:
  - "--- refs: sudo-rights"
  - "+max (www-data) NOPASSWD /usr/bin/less"
  - "# 8 lines are the same"

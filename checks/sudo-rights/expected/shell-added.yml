state: warn
summary: "vera (root) NOPASSWD /bin/bash: the program can start a shell; vera (root) NOPASSWD /usr/bin/less: the program can start a shell; 3 not in the reference: +vera (root) NOPASSWD /bin/bash; +vera (root) NOPASSWD /usr/bin/less; +vera (root) NOPASSWD /usr/bin/tail -n 50 /var/log/syslog"
items:
  - name: vera (root) NOPASSWD /bin/bash
    state: warn
    text: the program can start a shell
  - name: vera (root) NOPASSWD /usr/bin/less
    state: warn
    text: the program can start a shell
metrics:
  rights: 10.0
diff:
  - "--- refs: sudo-rights"
  - "+vera (root) NOPASSWD /bin/bash"
  - "+vera (root) NOPASSWD /usr/bin/less"
  - "+vera (root) NOPASSWD /usr/bin/tail -n 50 /var/log/syslog"
  - "# 7 lines are the same"

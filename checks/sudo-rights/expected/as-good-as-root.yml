state: warn
summary: "u1 (root) NOPASSWD ALL: it allows everything; u10 (root) NOPASSWD /bin/?ash: a pattern stands for many programs; u11 (root) NOPASSWD /bin/[bd]ash: a pattern stands for many programs; u12 (root) NOPASSWD ^/bin/(ba)?sh$: a pattern stands for many programs; and 10 more"
items:
  - name: u1 (root) NOPASSWD ALL
    state: warn
    text: it allows everything
  - name: "u10 (root) NOPASSWD /bin/?ash"
    state: warn
    text: a pattern stands for many programs
  - name: "u11 (root) NOPASSWD /bin/[bd]ash"
    state: warn
    text: a pattern stands for many programs
  - name: "u12 (root) NOPASSWD ^/bin/(ba)?sh$"
    state: warn
    text: a pattern stands for many programs
  - name: "u13 (root) NOPASSWD /usr/bin/systemctl ^restart .*$"
    state: warn
    text: a pattern in the arguments also matches blanks and ..
  - name: u2 (root) NOPASSWD /bin/bash
    state: warn
    text: the program can start a shell
  - name: u3 (root) NOPASSWD ALL
    state: warn
    text: it allows everything
  - name: u4 (root) NOPASSWD /bin/bash
    state: warn
    text: the program can start a shell
  - name: u5 (root) NOPASSWD /bin/su -
    state: warn
    text: the program can start a shell
  - name: u6 (root) NOPASSWD /bin/bash -l
    state: warn
    text: the program can start a shell
  - name: u7 (root) NOPASSWD /usr/bin/vim /etc/motd
    state: warn
    text: the program can start a shell
  - name: u8 (root) NOPASSWD /usr/bin/less /var/log/syslog
    state: warn
    text: the program can start a shell
  - name: u9 (root) NOPASSWD /usr/bin/
    state: warn
    text: it allows every program in a directory
metrics:
  rights: 16.0
diff:
  - "--- refs: sudo-rights"
  - "+u1 (root) NOPASSWD ALL"
  - "+u10 (root) NOPASSWD /bin/?ash"
  - "+u11 (root) NOPASSWD /bin/[bd]ash"
  - "+u12 (root) NOPASSWD ^/bin/(ba)?sh$"
  - "+u13 (root) NOPASSWD /usr/bin/systemctl ^restart .*$"
  - "+u2 (root) NOPASSWD /bin/bash"
  - "+u3 (root) NOPASSWD ALL"
  - "+u4 (root) NOPASSWD /bin/bash"
  - "+u5 (root) NOPASSWD /bin/su -"
  - "+u6 (root) NOPASSWD /bin/bash -l"
  - "+u7 (root) NOPASSWD /usr/bin/vim /etc/motd"
  - "+u8 (root) NOPASSWD /usr/bin/less /var/log/syslog"
  - "+u8 (root) NOPASSWD /usr/bin/tail -n 50 /var/log/syslog"
  - "+u9 (root) NOPASSWD /usr/bin/"
  - "# 2 lines are the same"

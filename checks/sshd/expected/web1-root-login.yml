state: warn
summary: "permitrootlogin yes: root can log in with a password; 1 not in the reference, 1 missing: -permitrootlogin prohibit-password; +permitrootlogin yes"
items:
  - name: permitrootlogin yes
    state: warn
    text: root can log in with a password
diff:
- "--- refs: sshd"
- "-permitrootlogin prohibit-password"
- "+permitrootlogin yes"
- "# 23 lines are the same"

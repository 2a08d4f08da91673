state: warn
summary: "match User scan Address 192.0.2.0/24: passwordauthentication yes: password logins are allowed; match User scan Address 192.0.2.0/24: permitrootlogin yes: root can log in with a password; 2 not in the reference: +match User scan Address 192.0.2.0/24: passwordauthentication yes; +match User scan Address 192.0.2.0/24: permitrootlogin yes"
items:
  - name: "match User scan Address 192.0.2.0/24: passwordauthentication yes"
    state: warn
    text: password logins are allowed
  - name: "match User scan Address 192.0.2.0/24: permitrootlogin yes"
    state: warn
    text: root can log in with a password
diff:
- "--- refs: sshd"
- "+match User scan Address 192.0.2.0/24: passwordauthentication yes"
- "+match User scan Address 192.0.2.0/24: permitrootlogin yes"
- "# 24 lines are the same"

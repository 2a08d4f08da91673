about: sshd answers, but with no known setting
origin: written
now: '2026-11-22T06:40:00Z'
reference:
  sshd: |
    authenticationmethods any
    kbdinteractiveauthentication no
    listenaddress 0.0.0.0:22
    listenaddress [::]:22
    passwordauthentication no
    permitemptypasswords no
    permitrootlogin no
    port 22
    pubkeyauthentication yes
    usepam yes
samples:
  sshd:
    exit: 0
    stdout: |
      auth.root yes
      auth.password yes
  config:
    status: absent
  started:
    status: absent
  newer:
    status: absent

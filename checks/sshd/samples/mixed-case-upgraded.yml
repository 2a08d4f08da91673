about: the reference is older than OpenSSH 10.4, and no setting has changed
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
      Port 22
      UsePAM yes
      PermitRootLogin no
      PubkeyAuthentication yes
      PasswordAuthentication no
      KbdInteractiveAuthentication no
      PermitEmptyPasswords no
      ListenAddress [::]:22
      ListenAddress 0.0.0.0:22
      Ciphers aes256-ctr
      AuthenticationMethods any
  config:
    status: absent
  started:
    status: absent
  newer:
    status: absent

about: OpenSSH 10.4 prints its keys in mixed case, and lets everybody in
origin: written
now: '2026-11-22T06:40:00Z'
reference:
  sshd: |
    authenticationmethods any
    kbdinteractiveauthentication no
    listenaddress 0.0.0.0:22
    listenaddress [::]:22
    passwordauthentication yes
    permitemptypasswords yes
    permitrootlogin yes
    port 22
    pubkeyauthentication yes
    usepam yes
samples:
  sshd:
    exit: 0
    stdout: |
      Port 22
      UsePAM yes
      PermitRootLogin yes
      PubkeyAuthentication yes
      PasswordAuthentication yes
      KbdInteractiveAuthentication no
      PermitEmptyPasswords yes
      ListenAddress [::]:22
      ListenAddress 0.0.0.0:22
      Ciphers aes256-ctr,3des-cbc
      AuthenticationMethods any
  config:
    status: absent
  started:
    status: absent
  newer:
    status: absent

about: a file was removed, and sshd was not reloaded
origin: written
now: '2026-12-01T08:00:00Z'
previous:
  started: 2026-11-30 09:00:00.000000000 +0000
  loaded:
    /etc/ssh/sshd_config: [PermitRootLogin yes]
    /etc/ssh/sshd_config.d/50-cloud-init.conf: [PasswordAuthentication yes]
samples:
  started: {exit: 0, stdout: "2026-11-30 09:00:00.000000000 +0000\n"}
  newer: {exit: 0, stdout: ""}
  config: {exit: 0, stdout: "/etc/ssh/sshd_config:# a new comment\n/etc/ssh/sshd_config:PermitRootLogin yes\n"}
  sshd:
    exit: 0
    stdout: |
      port 22
      listenaddress 0.0.0.0:22
      listenaddress [::]:22
      usepam yes
      permitrootlogin yes
      hostbasedauthentication no
      pubkeyauthentication yes
      passwordauthentication no
      kbdinteractiveauthentication no
      x11forwarding no
      strictmodes yes
      permitemptypasswords no
      permituserenvironment no
      ciphers chacha20-poly1305@openssh.com,aes256-gcm@openssh.com
      macs hmac-sha2-512-etm@openssh.com
      authorizedkeysfile .ssh/authorized_keys
      authenticationmethods any
reference:
  sshd: |
    port 22
    listenaddress 0.0.0.0:22
    listenaddress [::]:22
    usepam yes
    permitrootlogin yes
    hostbasedauthentication no
    pubkeyauthentication yes
    passwordauthentication no
    kbdinteractiveauthentication no
    x11forwarding no
    strictmodes yes
    permitemptypasswords no
    permituserenvironment no
    authorizedkeysfile .ssh/authorized_keys
    authenticationmethods any

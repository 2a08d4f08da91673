about: a file was edited after sshd had started
origin: written
now: '2026-12-01T08:00:00Z'
samples:
  newer:
    exit: 0
    stdout: |
      /etc/ssh/ssh_known_hosts
      /etc/ssh/sshd_config.d/10-local.conf
      /etc/ssh/sshd_config.d/.10-local.conf.was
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

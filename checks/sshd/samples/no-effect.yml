about: a file that comes too late to switch passwords off
origin: made
now: "2026-12-29T03:33:36Z"
previous: {ineffective: []}
samples:
  sshd:
    exit: 0
    stdout: |
      port 22
      addressfamily any
      listenaddress [::]:22
      listenaddress 0.0.0.0:22
      usepam yes
      logingracetime 120
      x11displayoffset 10
      maxauthtries 6
      maxsessions 10
      clientaliveinterval 0
      clientalivecountmax 3
      requiredrsasize 1024
      streamlocalbindmask 0177
      unusedconnectiontimeout none
      permitrootlogin without-password
      ignorerhosts yes
      ignoreuserknownhosts no
      hostbasedauthentication no
      hostbasedusesnamefrompacketonly no
      pubkeyauthentication yes
      kerberosauthentication no
      kerberosorlocalpasswd yes
      kerberosticketcleanup yes
      gssapiauthentication no
      gssapicleanupcredentials yes
      gssapikeyexchange no
      gssapistrictacceptorcheck yes
      gssapistorecredentialsonrekey no
      gssapikexalgorithms gss-group14-sha256-,gss-group16-sha512-,gss-nistp256-sha256-,gss-curve25519-sha256-,gss-group14-sha1-,gss-gex-sha1-
      passwordauthentication yes
      kbdinteractiveauthentication no
      printmotd no
      printlastlog yes
      x11forwarding yes
      x11uselocalhost yes
      permittty yes
      permituserrc yes
      strictmodes yes
      tcpkeepalive yes
      permitemptypasswords no
      compression yes
      gatewayports no
      usedns no
      allowtcpforwarding yes
      allowagentforwarding yes
      disableforwarding no
      allowstreamlocalforwarding yes
      streamlocalbindunlink no
      fingerprinthash SHA256
      exposeauthinfo no
      pidfile /run/sshd.pid
      modulifile /etc/ssh/moduli
      xauthlocation /usr/bin/xauth
      ciphers chacha20-poly1305@openssh.com,aes128-ctr,aes192-ctr,aes256-ctr,aes128-gcm@openssh.com,aes256-gcm@openssh.com
      macs umac-64-etm@openssh.com,umac-128-etm@openssh.com,hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha1-etm@openssh.com,umac-64@openssh.com,umac-128@openssh.com,hmac-sha2-256,hmac-sha2-512,hmac-sha1
      banner none
      forcecommand none
      chrootdirectory none
      trustedusercakeys none
      revokedkeys none
      securitykeyprovider internal
      authorizedprincipalsfile none
      versionaddendum none
      authorizedkeyscommand none
      authorizedkeyscommanduser none
      authorizedprincipalscommand none
      authorizedprincipalscommanduser none
      hostkeyagent none
      kexalgorithms sntrup761x25519-sha512,sntrup761x25519-sha512@openssh.com,curve25519-sha256,curve25519-sha256@libssh.org,ecdh-sha2-nistp256,ecdh-sha2-nistp384,ecdh-sha2-nistp521,diffie-hellman-group-exchange-sha256,diffie-hellman-group16-sha512,diffie-hellman-group18-sha512,diffie-hellman-group14-sha256
      casignaturealgorithms ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256
      hostbasedacceptedalgorithms ssh-ed25519-cert-v01@openssh.com,ecdsa-sha2-nistp256-cert-v01@openssh.com,ecdsa-sha2-nistp384-cert-v01@openssh.com,ecdsa-sha2-nistp521-cert-v01@openssh.com,sk-ssh-ed25519-cert-v01@openssh.com,sk-ecdsa-sha2-nistp256-cert-v01@openssh.com,rsa-sha2-512-cert-v01@openssh.com,rsa-sha2-256-cert-v01@openssh.com,ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256
      hostkeyalgorithms ssh-ed25519-cert-v01@openssh.com,ecdsa-sha2-nistp256-cert-v01@openssh.com,ecdsa-sha2-nistp384-cert-v01@openssh.com,ecdsa-sha2-nistp521-cert-v01@openssh.com,sk-ssh-ed25519-cert-v01@openssh.com,sk-ecdsa-sha2-nistp256-cert-v01@openssh.com,rsa-sha2-512-cert-v01@openssh.com,rsa-sha2-256-cert-v01@openssh.com,ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256
      pubkeyacceptedalgorithms ssh-ed25519-cert-v01@openssh.com,ecdsa-sha2-nistp256-cert-v01@openssh.com,ecdsa-sha2-nistp384-cert-v01@openssh.com,ecdsa-sha2-nistp521-cert-v01@openssh.com,sk-ssh-ed25519-cert-v01@openssh.com,sk-ecdsa-sha2-nistp256-cert-v01@openssh.com,rsa-sha2-512-cert-v01@openssh.com,rsa-sha2-256-cert-v01@openssh.com,ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256
      loglevel INFO
      syslogfacility AUTH
      authorizedkeysfile .ssh/authorized_keys .ssh/authorized_keys2
      hostkey /etc/ssh/ssh_host_rsa_key
      hostkey /etc/ssh/ssh_host_ecdsa_key
      hostkey /etc/ssh/ssh_host_ed25519_key
      acceptenv LANG
      acceptenv LC_*
      authenticationmethods any
      subsystem sftp /usr/lib/openssh/sftp-server
      maxstartups 10:30:100
      persourcemaxstartups none
      persourcenetblocksize 32:128
      permittunnel no
      ipqos lowdelay throughput
      rekeylimit 0 0
      permitopen any
      permitlisten any
      permituserenvironment no
      pubkeyauthoptions none
  config:
    exit: 0
    stdout: "/etc/ssh/sshd_config:# This is the sshd server system-wide configuration file.  See\n/etc/ssh/sshd_config:# sshd_config(5) for more information.\n/etc/ssh/sshd_config:# This sshd was compiled with PATH=/usr/local/bin:/usr/bin:/bin:/usr/games\n/etc/ssh/sshd_config:# The strategy used for options in the default sshd_config shipped with\n/etc/ssh/sshd_config:# OpenSSH is to specify options with their default value where\n/etc/ssh/sshd_config:# possible, but leave them commented.  Uncommented options override the\n/etc/ssh/sshd_config:# default value.\n/etc/ssh/sshd_config:Include /etc/ssh/sshd_config.d/*.conf\n/etc/ssh/sshd_config:#Port 22\n/etc/ssh/sshd_config:#AddressFamily any\n/etc/ssh/sshd_config:#ListenAddress 0.0.0.0\n/etc/ssh/sshd_config:#ListenAddress ::\n/etc/ssh/sshd_config:#HostKey /etc/ssh/ssh_host_rsa_key\n/etc/ssh/sshd_config:#HostKey /etc/ssh/ssh_host_ecdsa_key\n/etc/ssh/sshd_config:#HostKey /etc/ssh/ssh_host_ed25519_key\n/etc/ssh/sshd_config:# Ciphers and keying\n/etc/ssh/sshd_config:#RekeyLimit default none\n/etc/ssh/sshd_config:# Logging\n/etc/ssh/sshd_config:#SyslogFacility AUTH\n/etc/ssh/sshd_config:#LogLevel INFO\n/etc/ssh/sshd_config:# Authentication:\n/etc/ssh/sshd_config:#LoginGraceTime 2m\n/etc/ssh/sshd_config:#PermitRootLogin prohibit-password\n/etc/ssh/sshd_config:#StrictModes yes\n/etc/ssh/sshd_config:#MaxAuthTries 6\n/etc/ssh/sshd_config:#MaxSessions 10\n/etc/ssh/sshd_config:#PubkeyAuthentication yes\n/etc/ssh/sshd_config:# Expect .ssh/authorized_keys2 to be disregarded by default in future.\n/etc/ssh/sshd_config:#AuthorizedKeysFile\t.ssh/authorized_keys .ssh/authorized_keys2\n/etc/ssh/sshd_config:#AuthorizedPrincipalsFile none\n/etc/ssh/sshd_config:#AuthorizedKeysCommand none\n/etc/ssh/sshd_config:#AuthorizedKeysCommandUser nobody\n/etc/ssh/sshd_config:# For this to work you will also need host keys in /etc/ssh/ssh_known_hosts\n/etc/ssh/sshd_config:#HostbasedAuthentication no\n/etc/ssh/sshd_config:# Change to yes if you don't trust ~/.ssh/known_hosts for\n/etc/ssh/sshd_config:# HostbasedAuthentication\n/etc/ssh/sshd_config:#IgnoreUserKnownHosts no\n/etc/ssh/sshd_config:# Don't read the user's ~/.rhosts and ~/.shosts files\n/etc/ssh/sshd_config:#IgnoreRhosts yes\n/etc/ssh/sshd_config:# To disable tunneled clear text passwords, change to no here!\n/etc/ssh/sshd_config:#PasswordAuthentication yes\n/etc/ssh/sshd_config:#PermitEmptyPasswords no\n/etc/ssh/sshd_config:# Change to yes to enable challenge-response passwords (beware issues with\n/etc/ssh/sshd_config:# some PAM modules and threads)\n/etc/ssh/sshd_config:KbdInteractiveAuthentication no\n/etc/ssh/sshd_config:# Kerberos options\n/etc/ssh/sshd_config:#KerberosAuthentication no\n/etc/ssh/sshd_config:#KerberosOrLocalPasswd yes\n/etc/ssh/sshd_config:#KerberosTicketCleanup yes\n/etc/ssh/sshd_config:#KerberosGetAFSToken no\n/etc/ssh/sshd_config:# GSSAPI options\n/etc/ssh/sshd_config:#GSSAPIAuthentication no\n/etc/ssh/sshd_config:#GSSAPICleanupCredentials yes\n/etc/ssh/sshd_config:#GSSAPIStrictAcceptorCheck yes\n/etc/ssh/sshd_config:#GSSAPIKeyExchange no\n/etc/ssh/sshd_config:# Set this to 'yes' to enable PAM authentication, account processing,\n/etc/ssh/sshd_config:# and session processing. If this is enabled, PAM authentication will\n/etc/ssh/sshd_config:# be allowed through the KbdInteractiveAuthentication and\n/etc/ssh/sshd_config:# PasswordAuthentication.  Depending on your PAM configuration,\n/etc/ssh/sshd_config:# PAM authentication via KbdInteractiveAuthentication may bypass\n/etc/ssh/sshd_config:# the setting of \"PermitRootLogin prohibit-password\".\n/etc/ssh/sshd_config:# If you just want the PAM account and session checks to run without\n/etc/ssh/sshd_config:# PAM authentication, then enable this but set PasswordAuthentication\n/etc/ssh/sshd_config:# and KbdInteractiveAuthentication to 'no'.\n/etc/ssh/sshd_config:UsePAM yes\n/etc/ssh/sshd_config:#AllowAgentForwarding yes\n/etc/ssh/sshd_config:#AllowTcpForwarding yes\n/etc/ssh/sshd_config:#GatewayPorts no\n/etc/ssh/sshd_config:X11Forwarding yes\n/etc/ssh/sshd_config:#X11DisplayOffset 10\n/etc/ssh/sshd_config:#X11UseLocalhost yes\n/etc/ssh/sshd_config:#PermitTTY yes\n/etc/ssh/sshd_config:PrintMotd no\n/etc/ssh/sshd_config:#PrintLastLog yes\n/etc/ssh/sshd_config:#TCPKeepAlive yes\n/etc/ssh/sshd_config:#PermitUserEnvironment no\n/etc/ssh/sshd_config:#Compression delayed\n/etc/ssh/sshd_config:#ClientAliveInterval 0\n/etc/ssh/sshd_config:#ClientAliveCountMax 3\n/etc/ssh/sshd_config:#UseDNS no\n/etc/ssh/sshd_config:#PidFile /run/sshd.pid\n/etc/ssh/sshd_config:#MaxStartups 10:30:100\n/etc/ssh/sshd_config:#PermitTunnel no\n/etc/ssh/sshd_config:#ChrootDirectory none\n/etc/ssh/sshd_config:#VersionAddendum none\n/etc/ssh/sshd_config:# no default banner path\n/etc/ssh/sshd_config:#Banner none\n/etc/ssh/sshd_config:# Allow client to pass locale environment variables\n/etc/ssh/sshd_config:AcceptEnv LANG LC_*\n/etc/ssh/sshd_config:# override default of no subsystems\n/etc/ssh/sshd_config:Subsystem\tsftp\t/usr/lib/openssh/sftp-server\n/etc/ssh/sshd_config:# Example of overriding settings on a per-user basis\n/etc/ssh/sshd_config:#Match User anoncvs\n/etc/ssh/sshd_config:#\tX11Forwarding no\n/etc/ssh/sshd_config:#\tAllowTcpForwarding no\n/etc/ssh/sshd_config:#\tPermitTTY no\n/etc/ssh/sshd_config:#\tForceCommand cvs server\n/etc/ssh/sshd_config.d/50-cloud-init.conf:PasswordAuthentication yes\n/etc/ssh/sshd_config.d/90-hardening.conf:PasswordAuthentication no\n"
  started:
    exit: 0
    stdout: |
      2026-12-29 03:33:36.635018247 +0000
  newer:
    exit: 0
reference:
  sshd: |
    allowagentforwarding yes
    allowtcpforwarding yes
    authenticationmethods any
    authorizedkeyscommand none
    authorizedkeysfile .ssh/authorized_keys .ssh/authorized_keys2
    chrootdirectory none
    forcecommand none
    gatewayports no
    hostbasedauthentication no
    kbdinteractiveauthentication no
    listenaddress 0.0.0.0:22
    listenaddress [::]:22
    passwordauthentication yes
    permitemptypasswords no
    permitrootlogin prohibit-password
    permittunnel no
    permituserenvironment no
    port 22
    pubkeyauthentication yes
    strictmodes yes
    subsystem sftp /usr/lib/openssh/sftp-server
    trustedusercakeys none
    usepam yes
    x11forwarding yes

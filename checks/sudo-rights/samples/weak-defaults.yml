about: settings that weaken sudo
origin: written
now: "2026-11-22T06:40:16Z"
samples:
  text:
    exit: 0
    stdout: |
      Defaults	env_reset
      Defaults	mail_badpass
      Defaults	secure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
      Defaults	use_pty
      root	ALL=(ALL:ALL) ALL
      %sudo	ALL=(ALL:ALL) ALL
      @includedir /etc/sudoers.d
      max ALL=(ALL:ALL) NOPASSWD: ALL
      luna ALL=(root) NOPASSWD: /usr/bin/systemctl reload nginx.service
      luna ALL=(root) NOPASSWD: /usr/bin/systemctl status nginx.service
      luna ALL=(root) NOPASSWD: /usr/sbin/nginx -t
      luna ALL=(www-data) NOPASSWD: /usr/bin/tail -n 100 /var/log/nginx/error.log
      Defaults:vera !authenticate
      Defaults timestamp_timeout=-1
      Defaults visiblepw, !syslog, setenv
  syntax:
    exit: 0
    stdout: |
      /etc/sudoers: parsed OK
      /etc/sudoers.d/README: parsed OK
      /etc/sudoers.d/luna: parsed OK
      /etc/sudoers.d/max: parsed OK
reference:
  sudo-rights: |
    %sudo (ALL) ALL
    luna (root) NOPASSWD /usr/bin/systemctl reload nginx.service
    luna (root) NOPASSWD /usr/bin/systemctl status nginx.service
    luna (root) NOPASSWD /usr/sbin/nginx -t
    luna (www-data) NOPASSWD /usr/bin/tail -n 100 /var/log/nginx/error.log
    max (ALL) NOPASSWD ALL  # except: the operator of this lab
    root (ALL) ALL

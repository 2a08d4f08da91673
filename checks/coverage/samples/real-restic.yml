about: ls and grep of Debian 12 find restic and its cron job; only the first errors of ls are kept
origin: made
now: '2027-01-01T09:02:53Z'
params:
  name: web1
  opsdeck_unchosen:
  - name: restic
    tag: restic
    paths:
    - /usr/bin/restic
  - name: aide
    tag: aide
    paths:
    - /usr/bin/aide
samples:
  paths:
    exit: 2
    stdout: |
      /
      /etc/cron.d
      /etc/crontab
      /etc/fstab
      /etc/passwd
      /etc/shadow
      /etc/sudoers
      /proc/loadavg
      /proc/meminfo
      /proc/pressure/cpu
      /run/systemd/system
      /usr/bin/apt-get
      /usr/bin/df
      /usr/bin/find
      /usr/bin/last
      /usr/bin/lsblk
      /usr/bin/perl
      /usr/bin/restic
      /usr/bin/ss
      /usr/bin/sudo
      /usr/bin/uname
      /usr/bin/who
      /usr/sbin/iptables
      /usr/sbin/nft
      /usr/sbin/sshd
      /var/log/dpkg.log
    stderr: |
      /bin/ls: cannot access '/usr/bin/aide': No such file or directory
      /bin/ls: cannot access '/usr/bin/prometheus-alertmanager': No such file or directory
  jobs:
    exit: 0
    stdout: |
      /etc/cron.d/backup:restic

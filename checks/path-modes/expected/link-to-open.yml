state: crit
summary: '/etc/ssh/sshd_config: mode is 0666: run chmod 0644'

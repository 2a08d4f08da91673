state: warn
summary: 'sshd has not read /etc/ssh/sshd_config.d/10-local.conf since the last edit: reload ssh.service'

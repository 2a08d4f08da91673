state: warn
summary: 'sshd still runs with the old /etc/ssh/sshd_config.d/10-local.conf: reload ssh.service'

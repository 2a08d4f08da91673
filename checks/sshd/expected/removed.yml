state: warn
summary: 'sshd still runs with the old /etc/ssh/sshd_config.d/50-cloud-init.conf: reload ssh.service'

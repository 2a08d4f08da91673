state: unknown
summary: 'sshd cannot show its settings without /run/sshd: start ssh.service, or create the directory'

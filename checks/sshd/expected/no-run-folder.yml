state: unknown
summary: 'sshd cannot show its settings without /run/sshd: create it, or use ssh.service instead of ssh.socket'

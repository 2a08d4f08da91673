state: unknown
summary: '`sshd -T` does not show whether root or a password may log in'

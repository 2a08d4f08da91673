state: unknown
condition: sudo-missing
summary: "sshd: exit status 1: sshd: no hostkeys available -- exiting. ; config: sudo: a password is required"

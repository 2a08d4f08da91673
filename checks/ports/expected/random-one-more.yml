state: drift
summary: '2 not in the reference, 1 missing: -tcp any 40022 sshd; +tcp any 50022 sshd; +tcp any ephemeral-2 java'

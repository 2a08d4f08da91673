state: crit
summary: '/scratch: read-only, but not in fstab: look for disk errors'

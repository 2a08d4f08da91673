state: crit
summary: "/mnt/db: read-only, but not in fstab: look for disk errors; /mnt/own: an account's FUSE mount hides it from the checks: unmount that"

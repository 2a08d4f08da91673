state: crit
summary: '/mnt/photos: read-only, but not in fstab: look for disk errors; /var/lib/mysql: read-only, but not in fstab: look for disk errors'

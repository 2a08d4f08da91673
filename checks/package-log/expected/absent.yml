state: ok
summary: this host has no /var/log/dpkg.log

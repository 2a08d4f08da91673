state: unknown
summary: the time of the last upgrade in /var/log/dpkg.log cannot be read

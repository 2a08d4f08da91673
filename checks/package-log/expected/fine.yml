state: ok
summary: no upgrade in /var/log/dpkg.log

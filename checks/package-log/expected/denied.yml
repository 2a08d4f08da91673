state: unknown
summary: "upgrades: exit status 2: grep: /var/log/dpkg.log: Permission denied"

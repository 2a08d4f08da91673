state: unknown
summary: cannot read the list of logs in /var/log/vzdump

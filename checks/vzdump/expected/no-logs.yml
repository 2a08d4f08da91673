state: unknown
summary: "cannot read the logs: /usr/bin/grep: /var/log/vzdump: No such file or directory"

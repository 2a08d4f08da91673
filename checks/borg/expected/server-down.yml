state: crit
summary: "ssh://127.0.0.1/srv/borg: the repository is missing or cannot be opened: Remote: ssh: connect to host 127.0.0.1 port 22: Connection refused"

state: crit
summary: "the repository is missing or cannot be opened: Remote: ssh: connect to host 127.0.0.1 port 22: Connection refused"

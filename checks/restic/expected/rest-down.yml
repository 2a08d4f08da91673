state: crit
summary: "rest:http://127.0.0.1:8000/nas: the repository is missing or cannot be opened: Fatal: unable to open config file: client.Head: Head \"http://127.0.0.1:8000/nas/config\": dial tcp 127.0.0.1:8000: connect: connection refused"

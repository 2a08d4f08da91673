state: crit
summary: "no answer: Failed to connect to 127.0.0.1 port 9: Couldn't connect to server (this check is untested)"

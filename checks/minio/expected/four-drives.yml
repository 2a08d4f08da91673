state: ok
summary: "running, with write quorum, 4 drives online"

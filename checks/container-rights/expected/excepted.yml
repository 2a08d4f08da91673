state: ok
summary: "2 running containers, 1 with rights over the host"

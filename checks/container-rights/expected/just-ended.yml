state: ok
summary: "2 running containers, none with rights over the host"

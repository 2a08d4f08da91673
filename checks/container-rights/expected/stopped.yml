state: ok
summary: "1 running container, none with rights over the host"

state: ok
summary: "Anubis is serving, but has counted no request yet"

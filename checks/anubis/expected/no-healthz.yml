state: ok
summary: Anubis is serving

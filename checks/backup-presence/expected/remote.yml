state: ok
summary: no repository is on this host

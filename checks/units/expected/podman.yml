state: ok
summary: none of 1 services failed

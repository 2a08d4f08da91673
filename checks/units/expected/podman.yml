state: ok
summary: none of 3 services failed

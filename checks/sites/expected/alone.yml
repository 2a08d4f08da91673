state: ok
summary: no other site has published

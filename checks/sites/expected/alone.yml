state: ok
summary: there is no other site

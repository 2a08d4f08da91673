state: warn
summary: "/srv/dumps/pg: not checked, since another account controls it: enrol the host to declare it"

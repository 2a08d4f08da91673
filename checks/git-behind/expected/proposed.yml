state: warn
summary: "/srv/edited: 1 changed file not committed; /srv/held: behind: the remote has commits on main that were not fetched"
items:
  - {name: /srv/pushed, state: ok, text: "main has new commits, which come as a proposal"}
  - {name: /srv/fetched, state: ok, text: "main has new commits, which come as a proposal"}
  - {name: /srv/edited, state: warn, text: 1 changed file not committed}
  - {name: /srv/held, state: warn, text: "behind: the remote has commits on main that were not fetched"}

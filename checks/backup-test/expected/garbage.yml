state: unknown
summary: "/srv/restic: the host printed no result"
items:
  - name: /srv/restic
    state: unknown
    text: "the host printed no result"

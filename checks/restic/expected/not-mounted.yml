state: crit
summary: "nas:/srv/photos: the newest backup is empty: is everything mounted?; size of nas:/srv/docs since 2026-12-07: only 46.9 KiB, down from 4.8 GiB"
items:
- name: "nas:/etc"
  state: ok
  text: "newest is from 2026-12-07T02:00:00Z"
- name: "nas:/srv/docs"
  state: ok
  text: "newest is from 2026-12-07T02:00:00Z"
- name: "size of nas:/srv/docs since 2026-12-07"
  state: warn
  text: "only 46.9 KiB, down from 4.8 GiB"
- name: "nas:/srv/photos"
  state: crit
  text: "the newest backup is empty: is everything mounted?"

state: crit
summary: "/srv/media/.env: its mode lets everybody write it (-rw-rw-rw- root:root): run chmod 0600; 1 missing: -everybody /srv/media/.env"
items:
- name: /srv/app/prod.env
  state: ok
  text: "-rw------- root:root"
- name: /srv/media/.env
  state: crit
  text: "its mode lets everybody write it (-rw-rw-rw- root:root): run chmod 0600"
- name: /srv/home/.env
  state: ok
  text: "-rw-r----- root:root"

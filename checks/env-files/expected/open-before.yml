state: ok
summary: "3 env files, 1 of them open to others; 1 suggestion"
items:
- name: /srv/app/prod.env
  state: ok
  text: "-rw------- root:root"
- name: /srv/media/.env
  state: suggestion
  text: "its mode lets everybody read it (-rw-r--r-- root:root): run chmod 0600"
- name: /srv/home/.env
  state: ok
  text: "-rw-r----- root:root"

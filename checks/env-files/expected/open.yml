state: warn
summary: "/srv/media/.env: its mode lets everybody read it (-rw-r--r-- root:root): run chmod 0600; 1 not in the reference: +everybody /srv/media/.env"
items:
  - name: /srv/app/prod.env
    state: ok
    text: "-rw------- root:root"
  - name: /srv/media/.env
    state: warn
    text: "its mode lets everybody read it (-rw-r--r-- root:root): run chmod 0600"
  - name: /srv/home/.env
    state: ok
    text: "-rw-r----- root:root"
metrics:
  files: 3.0

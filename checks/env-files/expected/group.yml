state: warn
summary: "/srv/home/.env: its group can read it (-rw-r----- root:docker); 1 not in the reference: +group docker /srv/home/.env"
items:
  - name: /srv/home/.env
    state: warn
    text: "its group can read it (-rw-r----- root:docker)"
metrics:
  files: 1.0

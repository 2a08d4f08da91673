state: drift
summary: "1 missing: -everybody /srv/media/.env"
items:
- name: /srv/app/prod.env
  state: ok
  text: "-rw------- root:root"

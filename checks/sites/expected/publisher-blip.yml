state: ok
summary: "no site is late yet, but: the publisher on this bastion is not running"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: ok
  text: "on time"

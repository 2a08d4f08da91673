state: ok
summary: "2 other sites sweep, as far as is known: the publisher on this bastion is not running"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: ok
  text: "on time"

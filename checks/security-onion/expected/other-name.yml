state: crit
summary: "relay: missing"
items:
- name: relay
  state: crit
  text: missing
- name: so-zeek
  state: ok
  text: running

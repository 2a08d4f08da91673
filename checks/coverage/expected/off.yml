state: ok
summary: "not all is watched; 1 suggestion"
items:
- name: unbound
  state: suggestion
  text: "this check is off, although the host has /usr/sbin/unbound"

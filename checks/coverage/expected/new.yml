state: ok
summary: "not all is watched; 1 suggestion"
items:
- name: unbound
  state: suggestion
  text: "not watched, although the host has /usr/sbin/unbound"

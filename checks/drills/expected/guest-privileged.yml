state: ok
summary: "0 of 1 guest restored; 1 suggestion"
items:
- name: drill of guest 101 (shop)
  state: suggestion
  text: "not testable: a privileged container is drilled only on request: press p, or add 101 to drill_without"

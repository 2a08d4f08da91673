state: ok
summary: "0 of 1 guest restored; 1 suggestion"
items:
- name: drill of guest 101 (shop)
  state: suggestion
  text: "not testable: it was interrupted"

state: ok
summary: "2 updates available; 1 suggestion"
items:
- name: new/site
  state: ok
  text: "not proposed: the host is still looking at its project; a later sweep proposes it"
- name: web/site
  state: suggestion
  text: "held back: fact none has files in /a\"b: use {do: up}"

state: ok
summary: "on, but without a source of security updates; 1 suggestion"
items:
- name: no security updates
  state: suggestion
  text: "apt has no source for them, so none is installed automatically"

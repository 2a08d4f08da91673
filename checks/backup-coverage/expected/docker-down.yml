state: ok
summary: "no database, volume or bind mount has data; 1 suggestion"
items:
- name: containers
  state: suggestion
  text: "not checked: the containers cannot be listed at present"

state: ok
summary: "root has no containers; 1 suggestion"
items:
- name: no containers
  state: suggestion
  text: those of other users than root are not watched
metrics:
  containers: 0.0
  running: 0.0

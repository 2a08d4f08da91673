state: ok
summary: "cluster logs is green, 1 node"
items:
- name: es1
  state: ok
  text: "disk 92% full, the watermarks do not apply"

state: unknown
summary: the health of the cluster is unavailable
items:
- name: es1
  state: ok
  text: "disk 50% full"

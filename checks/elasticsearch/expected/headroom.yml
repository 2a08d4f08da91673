state: warn
summary: "es2: disk 98% full, above the low watermark: no new shards"
items:
- name: es1
  state: ok
  text: "disk 96% full"
- name: es2
  state: warn
  text: "disk 98% full, above the low watermark: no new shards"

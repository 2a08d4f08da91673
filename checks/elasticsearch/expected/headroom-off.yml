state: warn
summary: "es1: disk 88% full, above the low watermark: no new shards"
items:
- name: es1
  state: warn
  text: "disk 88% full, above the low watermark: no new shards"

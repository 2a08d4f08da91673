state: ok
summary: 0 of 1 piece of data backed up on another disk or host; 1 suggestion
items:
- name: volume shop_db
  state: suggestion
  text: in no known backup; restic /mnt/restic seems to have a copy under /mnt/snap/shop_db/_data, which is not checked

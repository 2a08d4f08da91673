state: ok
summary: no database, volume or bind mount has data; 1 suggestion
items:
- name: volume shop_db
  state: suggestion
  text: has no files any more

state: ok
summary: 2 of 2 pieces of data backed up on another disk or host
items:
- name: postgresql 15/main
  state: ok
  text: in dump /srv/dumps/orders-*.dump, judged by its name, size and tables
- name: volume wiki_db
  state: ok
  text: in dump /srv/dumps/wiki-*.dump, judged by its name, size and tables

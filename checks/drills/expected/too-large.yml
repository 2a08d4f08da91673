state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: it needs 83.8 GiB of disk: raise drill_gb, or add /srv/photos to drill_without"

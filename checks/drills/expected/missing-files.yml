state: crit
summary: "drill of wiki: failed on 2027-01-01: the backup lacks 60 files of wiki_images"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the backup lacks 60 files of wiki_images"

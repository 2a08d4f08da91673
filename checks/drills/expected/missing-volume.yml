state: crit
summary: "drill of wiki: failed on 2027-01-01: no backup has wiki_images: back it up, or add it to drill_without"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: no backup has wiki_images: back it up, or add it to drill_without"

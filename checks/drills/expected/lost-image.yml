state: crit
summary: "drill of wiki: failed on 2027-01-01: in the copy, at app:80, the page / has lost its image #2, which gets HTTP 404: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: in the copy, at app:80, the page / has lost its image #2, which gets HTTP 404: see /var/lib/opsdeck-drill/log+srv+wiki"

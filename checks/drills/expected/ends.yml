state: crit
summary: "drill of wiki: failed on 2027-01-01: in the copy, app ends with the status 1: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: in the copy, app ends with the status 1: see /var/lib/opsdeck-drill/log+srv+wiki"

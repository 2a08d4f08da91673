state: crit
summary: "drill of wiki: failed on 2027-01-01: the backup lacks about 50% of wiki_files"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the backup lacks about 50% of wiki_files"
- name: "rehearsal of wiki on wiki:2"
  state: suggestion
  text: "was not possible: the backup has failed its drill"

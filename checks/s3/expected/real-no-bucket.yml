state: warn
summary: "bucket: the bucket does not exist"
items:
- name: anonymous
  state: ok
  text: "answers, login required"
- name: bucket
  state: warn
  text: the bucket does not exist

state: ok
summary: "2 endpoints answer"
items:
- name: anonymous
  state: ok
  text: "answers, login required"
- name: bucket
  state: ok
  text: answers

state: warn
summary: "bucket: login refused: SignatureDoesNotMatch"
items:
- name: anonymous
  state: ok
  text: "answers, login required"
- name: bucket
  state: warn
  text: "login refused: SignatureDoesNotMatch"

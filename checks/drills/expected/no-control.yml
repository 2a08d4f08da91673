state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: app ends with the status 1, but a second try with the live data has not finished: it may need the internet, another server or a right that a copy lacks"

state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: app ends with the status 1, but it does not work with the live data either: it may need the internet, another server or a right that a copy lacks"

state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: no dump is named after the project, and the likeliest does not fit: the database app lacks the table page"

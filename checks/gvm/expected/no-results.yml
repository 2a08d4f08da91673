state: warn
summary: "Servers: the last scan has no results: can the scanner reach its targets?; Printers: the last scan has no results: can the scanner reach its targets?"
items:
- name: Servers
  state: warn
  text: "the last scan has no results: can the scanner reach its targets?"
- name: Printers
  state: warn
  text: "the last scan has no results: can the scanner reach its targets?"

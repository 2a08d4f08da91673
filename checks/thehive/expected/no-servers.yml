state: warn
summary: "TheHive reports a warning: its database or a connector fails; misp: has no servers: add one, or disable the connector"
items:
- name: misp
  state: warn
  text: "has no servers: add one, or disable the connector"

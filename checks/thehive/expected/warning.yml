state: warn
summary: "TheHive reports a warning: its database or a connector fails; cortex cortex1: warning"
items:
  - name: cortex cortex1
    state: warn
    text: warning
  - name: misp misp1
    state: ok
    text: ok

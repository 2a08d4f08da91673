state: crit
summary: "cortex cortex1: error; TheHive reports a warning: its database or a connector fails"
items:
  - name: cortex cortex1
    state: crit
    text: error
  - name: misp misp1
    state: ok
    text: ok

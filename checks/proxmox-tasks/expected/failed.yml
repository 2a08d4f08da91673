state: warn
summary: "vzdump: failed: job errors; vzdump 103: ended with warnings"
items:
  - name: qmigrate 101
    state: suggestion
    text: "failed: migration aborted"
  - name: vzdump
    state: warn
    text: "failed: job errors"
  - name: vzdump 103
    state: warn
    text: ended with warnings
metrics:
  failed: 3.0
valid_until: "2026-11-22T07:00:00Z"

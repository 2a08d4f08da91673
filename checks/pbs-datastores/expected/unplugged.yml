state: ok
summary: "1 datastore, none above 85%"
items:
  - name: tank
    state: ok
    text: "below 85%"

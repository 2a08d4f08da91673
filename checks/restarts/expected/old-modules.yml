state: ok
summary: "restarts are needed; 1 suggestion"
items:
  - name: import.service
    state: suggestion
    text: "may still run the old version of a module: restart it"

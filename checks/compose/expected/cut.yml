state: unknown
summary: "containers web: cannot be read: line 2: containers:1:46: premature end of input near '\"exi'"
items:
  - name: web
    state: ok
    text: "1 exited, 1 running"

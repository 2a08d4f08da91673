state: warn
summary: "101-0: last sync more than 24 h ago"
items:
  - name: "101-0"
    state: warn
    text: last sync more than 24 h ago

state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
items:
  - name: max (ALL) NOPASSWD ALL
    state: suggestion
    text: it allows everything
metrics:
  rights: 7.0

state: unknown
condition: no-reference
summary: "no reference yet: adopt takes what is there"
items:
  - name: max (ALL) NOPASSWD ALL
    state: suggestion
    text: it allows everything
metrics:
  rights: 7.0

state: unknown
condition: no-reference
summary: "no reference yet: adopt takes what is there"
metrics:
  files: 2.0

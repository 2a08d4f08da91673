state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
metrics:
  files: 2.0

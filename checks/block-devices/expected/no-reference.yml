state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
metrics:
  disks: 1.0

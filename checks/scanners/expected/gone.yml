state: warn
summary: "scanner not found: fujitsu:fi-7160. Is it switched on, and the read login in the group scanner?"
metrics:
  scanners: 0.0

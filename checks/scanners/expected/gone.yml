state: warn
summary: "scanner not found: fujitsu:fi-7160. Is it switched on, and may scanners_group use it?"
metrics:
  scanners: 0.0

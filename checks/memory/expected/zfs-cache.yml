state: ok
summary: "less than 90% of 62.8 GiB memory used, no swap"
metrics:
  memory: 0.46813236389923885
  left: 35849420800.0

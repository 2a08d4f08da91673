state: ok
summary: "less than 90% of 23.5 GiB memory used, no swap"
metrics:
  memory: 0.023878544571473648
  left: 24672935936.0
host_columns: {memory: 0.0238785445714736}

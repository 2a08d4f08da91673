state: ok
summary: load below 2 per CPU (2 CPUs)
host_columns: {cpu: 0.25, up: 1795317138}

state: ok
summary: load below 2 per CPU (2 CPUs)
host_columns: {up: 1795327160}
metrics: {load1: 0.52, load5: 0.48, load15: 0.4, cpus: 2.0, uptime: 40.0}

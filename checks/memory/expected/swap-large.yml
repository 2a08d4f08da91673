state: warn
summary: 99% of 7.6 GiB swap used

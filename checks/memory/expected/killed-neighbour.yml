state: ok
summary: "less than 90% of 8 GiB memory used, no swap"

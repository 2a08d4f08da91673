state: ok
summary: less than 90% of 7.6 GiB memory used, so the full swap does no harm

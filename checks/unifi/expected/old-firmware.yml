state: warn
summary: runs firmware 6.5.28.14491 instead of 6.6.77.15402 (this check is untested)

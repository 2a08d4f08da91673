state: ok
summary: "5 archives in 1 series, the newest of each less than 3 days old"

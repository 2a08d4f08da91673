state: ok
summary: "8 archives in 2 series, the newest of each less than 31 days old"

state: ok
summary: "3 archives in 1 series, the newest of each less than 26 h old"

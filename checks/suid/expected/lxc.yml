state: ok
summary: 1 file and 0 with capabilities as in the reference

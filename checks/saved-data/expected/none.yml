state: ok
summary: no saved data

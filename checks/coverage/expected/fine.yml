state: ok
summary: all that has a check is watched

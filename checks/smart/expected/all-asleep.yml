state: ok
summary: 1 disk asleep and not checked

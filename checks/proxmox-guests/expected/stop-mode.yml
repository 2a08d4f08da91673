state: ok
summary: "0 of 1 guest running, 1 held by a task"

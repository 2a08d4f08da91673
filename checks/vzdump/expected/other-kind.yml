state: ok
summary: "1 guest backed up, 1 waiting for a first backup"

state: ok
summary: "1 guest backed up"

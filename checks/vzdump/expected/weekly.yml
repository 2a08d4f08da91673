state: ok
summary: "2 guests backed up"

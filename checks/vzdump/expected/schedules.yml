state: ok
summary: "5 guests backed up"

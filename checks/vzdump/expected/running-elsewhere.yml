state: ok
summary: "1 guest backed up"
columns:
  guest 301: {id: guest/301, by: vzdump}

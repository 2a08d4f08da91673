state: ok
summary: "1 guest backed up, 1 waiting for a first backup"
columns:
  guest 301: {id: guest/301, by: vzdump, last: 1795330200, backup: 1795330200}
  guest 311: {id: guest/311, last: never, backup: never}

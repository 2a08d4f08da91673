state: warn
summary: "queue: has stopped: start it or remove it; worker: has stopped: start it or remove it; mail: has stopped: start it or remove it"
items:
  - {name: queue, state: warn, text: "has stopped: start it or remove it"}
  - {name: worker, state: warn, text: "has stopped: start it or remove it"}
  - {name: mail, state: warn, text: "has stopped: start it or remove it"}
  - {name: dump, state: ok, text: exited (0)}
  - {name: proxy, state: ok, text: running}

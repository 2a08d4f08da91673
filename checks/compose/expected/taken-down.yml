state: ok
summary: 1 project running
items:
  - {name: wiki, state: ok, text: running(1)}
  - {name: wiki-app-1, state: ok, text: running}

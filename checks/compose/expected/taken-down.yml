state: ok
summary: 1 project running
items:
  - {name: wiki, state: ok, text: 1 running}
  - {name: wiki-app-1, state: ok, text: running}

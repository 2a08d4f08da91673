state: crit
summary: 'not running: shop'
items:
  - {name: wiki, state: ok, text: 1 running}

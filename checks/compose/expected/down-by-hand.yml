state: crit
summary: 'not running: shop'
items:
  - {name: wiki, state: ok, text: 1 running}
  - {name: shop, state: crit, text: has no containers}

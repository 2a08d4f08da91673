state: ok
summary: 2 timers as in the reference
items:
- {name: logrotate.timer, state: ok, text: active}
- {name: warm-cache.timer, state: ok, text: succeeded}

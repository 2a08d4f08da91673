state: ok
summary: 2 timers as in the reference
items:
- {name: logrotate.timer, state: ok, text: active}
- {name: offsite.timer, state: ok, text: running}

state: warn
summary: 'offsite.timer: hangs: running since 2026-12-19T03:00:00Z, for more than 26 h'
items:
- {name: offsite.timer, state: warn, text: 'hangs: running since 2026-12-19T03:00:00Z, for more than 26 h'}
- {name: logrotate.timer, state: ok, text: active}

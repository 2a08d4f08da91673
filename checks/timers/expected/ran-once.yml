state: warn
summary: 'export-wiki.timer: never runs again: remove RemainAfterExit from its service, and stop that'
items:
- {name: export-wiki.timer, state: warn, text: 'never runs again: remove RemainAfterExit from its service, and stop that'}
- {name: logrotate.timer, state: ok, text: active}

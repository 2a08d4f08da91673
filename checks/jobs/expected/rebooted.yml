state: warn
summary: 'feeds.timer (kim): the last run failed (exit status 1)'
items:
- {name: feeds.timer (kim), state: warn, text: 'the last run failed (exit status 1)'}

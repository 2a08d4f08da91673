state: warn
summary: 'failed.timer: the last run failed (exit status 1)'
items:
- {name: failed.timer, state: warn, text: 'the last run failed (exit status 1)'}
- {name: ran-again.timer, state: ok, text: 'no result since the boot; contents not checked'}
- {name: repaired.timer, state: ok, text: 'succeeded; contents not checked'}

state: warn
summary: 'away-twice (crontab): the last run failed (exit status 1); interrupted (crontab): the last known run failed (exit status 2)'
items:
- {name: away-once (crontab), state: suggestion, text: 'exit status 1, which can mean that it had nothing to do; contents not checked'}
- {name: away-twice (crontab), state: warn, text: 'the last run failed (exit status 1)'}
- {name: first-sunday (crontab), state: suggestion, text: 'exit status 1, which can mean that it had nothing to do; contents not checked'}
- {name: interrupted (crontab), state: warn, text: 'the last known run failed (exit status 2)'}
- {name: piped (crontab), state: ok, text: 'result unknown: its command line hides the exit status'}

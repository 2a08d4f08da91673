state: ok
summary: 6 jobs, no failure is known; 1 suggestion
items:
- {name: tunnel (crontab), state: suggestion, text: 'does not end: if it is a daemon, make it a service'}
- {name: at-boot (crontab), state: ok, text: running}
- {name: blip (crontab), state: ok, text: 'the last run failed (exit status 6), but only once'}
- {name: certbot (crontab), state: ok, text: 'exit status 1, which can mean that it had nothing to do'}
- {name: first-sunday (crontab), state: ok, text: 'exit status 1, which can mean that it had nothing to do'}
- {name: weekly (crontab), state: ok, text: running}

state: warn
summary: '/etc/cron.weekly/c.py: never runs: use only letters, digits, - and _ in its name; /etc/cron.d/bad-backquotes: a % cuts a command short: put a
  backslash before it; /etc/cron.d/bad-date: a % cuts a command short: put a backslash before it; /etc/cron.d/bad-option: a job never runs, because no account
  follows its schedule; and 2 more'
items:
- {name: /etc/cron.weekly/c.py, state: warn, text: 'never runs: use only letters, digits, - and _ in its name'}
- {name: /etc/cron.d/bad-backquotes, state: warn, text: 'a % cuts a command short: put a backslash before it'}
- {name: /etc/cron.d/bad-date, state: warn, text: 'a % cuts a command short: put a backslash before it'}
- {name: /etc/cron.d/bad-option, state: warn, text: 'a job never runs, because no account follows its schedule'}
- {name: /etc/cron.d/bad-quotes, state: warn, text: 'a % cuts a command short: put a backslash before it'}
- {name: /etc/cron.d/bad-word, state: warn, text: 'a job never runs, because no account follows its schedule'}

state: warn
summary: '/etc/cron.d/etc-tar: a % cuts a command short: put a backslash before it'
items:
- {name: /etc/cron.d/etc-tar, state: warn, text: 'a % cuts a command short: put a backslash before it'}

state: warn
summary: '/etc/cron.daily/tidy.sh: never runs: use only letters, digits, - and _ in its name; /etc/cron.d/mirror: a job never runs, because no account follows
  its schedule'
items:
- {name: /etc/cron.daily/tidy.sh, state: warn, text: 'never runs: use only letters, digits, - and _ in its name'}
- {name: /etc/cron.d/mirror, state: warn, text: 'a job never runs, because no account follows its schedule'}

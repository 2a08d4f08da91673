state: unknown
summary: 'timers of other accounts: there was no time left to list them'
items:
- {name: timers of other accounts, state: unknown, text: 'there was no time left to list them'}

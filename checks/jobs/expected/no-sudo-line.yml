state: unknown
summary: 'cron, users: was not run'

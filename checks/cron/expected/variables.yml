state: drift
summary: "3 not in the reference: +/var/spool/cron/crontabs/luna PATH=/tmp:/bin; +/var/spool/cron/crontabs/luna PING=...; +/var/spool/cron/crontabs/luna SHELL=/tmp/x"

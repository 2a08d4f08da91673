state: drift
summary: "1 not in the reference: +/var/spool/cron/crontabs/eve [secret-2d1ec365f774]-59 * * * * id"

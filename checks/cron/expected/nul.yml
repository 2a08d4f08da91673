state: drift
summary: "5 not in the reference: +(after a NUL byte) * * * * * two; +(after a NUL byte) /etc/cron.d/forged:0 3 * * * root backup; +/var/spool/cron/crontabs/luna * * * * * one"

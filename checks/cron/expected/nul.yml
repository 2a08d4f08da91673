state: drift
summary: "4 not in the reference: +(after a NUL byte) * * * * * two; +/var/spool/cron/crontabs/luna * * * * * one; +/var/spool/cron/crontabs/luna * * * * * three"

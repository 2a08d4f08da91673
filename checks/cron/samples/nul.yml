about: an account hides jobs behind NUL bytes and in what looks like a key
origin: made
now: "2026-12-31T04:29:52Z"
samples:
  tables:
    exit: 2
    stdout: "/var/spool/cron/crontabs/luna:#\u0000/etc/cron.d/forged:0 3 * * * root backup\n\
      /var/spool/cron/crontabs/luna:# -----BEGIN PRIVATE KEY-----\n\
      /var/spool/cron/crontabs/luna:* * * * * one\n\
      /var/spool/cron/crontabs/luna:# -----END PRIVATE KEY-----\n\
      /var/spool/cron/crontabs/luna:PASSWORD=b\u0000* * * * * two\n\
      /var/spool/cron/crontabs/luna:#\r\n\
      /var/spool/cron/crontabs/luna:* * * * * three\n"
  scripts:
    exit: 1
  links:
    status: absent
reference:
  cron: ""

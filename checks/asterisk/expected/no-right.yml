state: unknown
summary: "the account in asterisk_user may not use Asterisk's socket (asterisk.ctl)"

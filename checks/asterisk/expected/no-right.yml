state: unknown
summary: "the read login may not use Asterisk's socket (asterisk.ctl)"

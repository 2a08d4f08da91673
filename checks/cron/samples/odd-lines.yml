about: lines and names that cannot work, beside similar ones that are meant so
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  tables:
    exit: 0
    stdout: |
      /etc/cron.d/bad-backquotes:@daily root cp /a /b-`date +%F`
      /etc/cron.d/bad-quotes:@daily root curl "http://a/b%20c"
      /etc/cron.d/bad-date:@daily root date +%s >/run/x
      /etc/cron.d/bad-option:@daily rsync -a /a /b
      /etc/cron.d/bad-word:0 1 * * * tidy
      /etc/cron.d/fine-input:@daily root mail -s "Hello" max%Dear Max,%bye
      /etc/cron.d/fine-comment:@daily root tidy # if it's 90% full
  scripts:
    exit: 0
    stdout: |
      /etc/cron.daily/a.dpkg-old
      /etc/cron.daily/b.disabled
      /etc/cron.weekly/c.py
  debian:
    exit: 0
    stdout: |
      12.9
reference:
  cron: |
    /etc/cron.d/bad-backquotes @daily root cp /a /b-`date +%F`
    /etc/cron.d/bad-date @daily root date +%s >/run/x
    /etc/cron.d/bad-option @daily rsync -a /a /b
    /etc/cron.d/bad-quotes @daily root curl "http://a/b%20c"
    /etc/cron.d/bad-word 0 1 * * * tidy
    /etc/cron.d/fine-comment @daily root tidy # if it's 90% full
    /etc/cron.d/fine-input @daily root mail -s "Hello" max%Dear Max,%bye
    script /etc/cron.daily/a.dpkg-old
    script /etc/cron.daily/b.disabled
    script /etc/cron.weekly/c.py

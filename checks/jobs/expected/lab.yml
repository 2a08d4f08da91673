state: warn
summary: 'true (cron.d/cut): never runs: cron ignores its file (missing newline); feeds.timer (kim): the last run failed (exit status 1); home-backup.timer
  (robin): runs only while robin is logged in: run loginctl enable-linger robin'
items:
- {name: restic (cron.d/save-ssh), state: suggestion, text: no run was logged yet; contents not checked}
- {name: rsnapshot (cron.d/rsnapshot), state: suggestion, text: no run was logged yet; contents not checked}
- {name: true (cron.d/cut), state: warn, text: 'never runs: cron ignores its file (missing newline)'}
- {name: wiki-backup (cron.d/wiki-backup), state: suggestion, text: no run was logged yet; contents not checked}
- {name: feeds.timer (kim), state: warn, text: the last run failed (exit status 1)}
- {name: home-backup.timer (robin), state: warn, text: 'runs only while robin is logged in: run loginctl enable-linger robin'}
- {name: rclone (crontabs/luna), state: suggestion, text: no run was logged yet; contents not checked}
- {name: e2scrub_all (cron.d/e2scrub_all), state: ok, text: no run was logged yet}
- {name: e2scrub_all_cron (cron.d/e2scrub_all), state: ok, text: no run was logged yet}
- {name: find (cron.d/thumbs), state: ok, text: no run was logged yet}
- {name: run-parts (crontab), state: ok, text: succeeded}
- {name: 'run-parts (crontab) #2', state: ok, text: no run was logged yet}
- {name: 'run-parts (crontab) #3', state: ok, text: no run was logged yet}
- {name: 'run-parts (crontab) #4', state: ok, text: no run was logged yet}
- {name: tail (cron.d/slow), state: ok, text: running}
- {name: find (cron.d/site), state: ok, text: no run was logged yet}
- {name: report (cron.d/shop), state: ok, text: 'result unknown: the end of its last run was not logged'}

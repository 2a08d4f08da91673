state: warn
summary: 'once.timer: never runs again: remove RemainAfterExit from its service, and stop that;
  usb-backup.timer: skipped, because a condition of its service is not met; forgotten.timer: never runs: the timer is enabled, but was not started;
  mirror.timer: hangs: running since 2027-01-01T02:15:09Z, for more than 60 s; and 2 more'
items:
- {name: profile-main.timer, state: suggestion, text: no result since the boot; contents not checked}
- {name: photos.timer, state: suggestion, text: no result since the boot; contents not checked}
- {name: ldap-backup.timer, state: suggestion, text: the last run failed (exit status 1); contents not checked}
- {name: once.timer, state: warn, text: 'never runs again: remove RemainAfterExit from its service, and stop that'}
- {name: usb-backup.timer, state: warn, text: 'skipped, because a condition of its service is not met'}
- {name: forgotten.timer, state: warn, text: 'never runs: the timer is enabled, but was not started'}
- {name: mirror.timer, state: warn, text: 'hangs: running since 2027-01-01T02:15:09Z, for more than 60 s'}
- {name: needy.timer, state: warn, text: 'did not start when it was due: check the units that its service requires'}
- {name: no-first-run.timer, state: warn, text: 'never runs: its schedule has no next time'}
- {name: systemd-tmpfiles-clean.timer, state: ok, text: no result since the boot}
- {name: apt-daily-upgrade.timer, state: ok, text: no result since the boot}
- {name: apt-daily.timer, state: ok, text: no result since the boot}
- {name: busy.timer, state: ok, text: running}
- {name: dpkg-db-backup.timer, state: ok, text: succeeded}
- {name: e2scrub_all.timer, state: ok, text: no result since the boot}
- {name: fstrim.timer, state: ok, text: 'not active, because its condition is not met'}

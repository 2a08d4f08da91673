state: crit
summary: "dpkg-db-backup.timer: not active; 1 not in the reference: +systemd-tmpfiles-clean.timer systemd-tmpfiles-clean.service"
items:
  - name: dpkg-db-backup.timer
    state: crit
    text: not active
  - name: systemd-tmpfiles-clean.timer
    state: ok
    text: active
metrics:
  timers: 5.0
diff:
  - "--- refs: timers"
  - "+systemd-tmpfiles-clean.timer systemd-tmpfiles-clean.service"
  - "# 4 lines are the same"

about: failures that name no user
origin: written
now: '2026-11-22T07:00:00Z'
params:
  auth_warn: 2
samples:
  pve:
    exit: 0
    stdout: |
      2026-11-22T06:10:00+00:00 pve1 pvedaemon[1204]: openid authentication failure; rhost=::ffff:192.0.2.50 msg=bad state
  pbs:
    exit: 0
    stdout: |
      2026-11-22T06:11:00+00:00: authentication failure; rhost=[::ffff:192.0.2.50]:41400 msg=bad token

about: while Asterisk is stopped, its trunks are remembered, but not reported
origin: written
now: '2026-12-30T22:38:39Z'
params:
  name: web1
previous:
  registrations:
    - name: provider
  contacts: []
samples:
  channels:
    exit: 1
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
      Unable to connect to remote asterisk (does /var/run/asterisk/asterisk.ctl exist?)
  registrations:
    exit: 1
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
      Unable to connect to remote asterisk (does /var/run/asterisk/asterisk.ctl exist?)
  contacts:
    exit: 1
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
      Unable to connect to remote asterisk (does /var/run/asterisk/asterisk.ctl exist?)
  sip:
    exit: 1
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
      Unable to connect to remote asterisk (does /var/run/asterisk/asterisk.ctl exist?)
  process:
    exit: 1
    stdout: |
      0
  notifications:
    status: absent

about: the operator has accepted that the registration is gone
origin: written
now: '2026-12-30T22:34:12Z'
params:
  opsdeck_excepted:
    - missing registration provider
previous:
  registrations: []
  contacts: []
  gone:
    - registration provider
samples:
  channels:
    exit: 0
    stdout: "Channel                                                          Location                         State   Application(Data)             \n0 active channels\n0 active calls\n0 calls processed\n"
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
  registrations:
    exit: 0
    stdout: |2+

      No objects found.

  contacts:
    exit: 0
    stdout: |2+

        Contact:  <Aor/ContactUri..............................> <Hash....> <Status> <RTT(ms)..>
      ==========================================================================================

        Contact:  6001/sip:6001@10.213.81.13:5060                369360dab0 Avail         0.865

      Objects found: 1

    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
  sip:
    exit: 0
    stdout: |
      No such command 'sip show registry' (type 'core show help sip show' for other possible commands)
    stderr: |
      Unable to open specified master config file '/etc/asterisk/asterisk.conf', using built-in defaults
  process:
    exit: 0
    stdout: |
      1
  notifications:
    status: absent

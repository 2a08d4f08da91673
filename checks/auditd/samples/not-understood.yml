about: auditctl prints something else
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  status:
    exit: 0
    stdout: |
      Some other text
  rules:
    exit: 0
    stdout: |
      -w /root/etc/passwd -p wa -k identity
  report:
    exit: 0
    stdout: |2+

      Summary Report
      ======================
      Range of time in logs: 01/01/70 00:00:00.000 - 11/22/26 06:24:04.547
      Selected time for report: 11/22/26 00:00:00 - 11/22/26 06:24:04.547
      Number of changes in configuration: 1
      Number of changes to accounts, groups, or roles: 0
      Number of logins: 0
      Number of failed logins: 0
      Number of authentications: 0
      Number of failed authentications: 0
      Number of users: 1
      Number of terminals: 1
      Number of host names: 0
      Number of executables: 1
      Number of commands: 1
      Number of files: 0
      Number of AVC's: 0
      Number of MAC events: 0
      Number of failed syscalls: 0
      Number of anomaly events: 0
      Number of responses to anomaly events: 0
      Number of crypto events: 0
      Number of integrity events: 0
      Number of virt events: 0
      Number of keys: 1
      Number of process IDs: 2
      Number of events: 2

  anomalies:
    exit: 1

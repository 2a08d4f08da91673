about: two updates have left services with old modules, and one of the services is in restarts_ignore
origin: written
now: "2026-11-22T06:37:28Z"
params:
  restarts_ignore: [report]
samples:
  old_modules:
    exit: 0
    stdout: |
      import.service
      report.service
      import.service
  kernel:
    exit: 0
    stdout: |
      6.1.0-38-amd64
  needrestart:
    status: absent

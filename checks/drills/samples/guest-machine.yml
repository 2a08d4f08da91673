about: a virtual machine's agent answers, but a file system is not mounted
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "guest 101 (shop)", "directory": "101", "log": "/var/lib/opsdeck-drill/log101", "facts": [
      {"at": "1798768800", "type": "begin"},
      {"at": "1798761600", "by": "PBS", "name": "its disks", "type": "data"},
      {"mounts": "2", "type": "running"},
      {"what": "mounts", "count": "1", "minor": "1", "type": "shortfall"},
      {"type": "done"},
      {"at": "1798768860", "outcome": "success", "type": "end"}]}

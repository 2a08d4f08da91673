about: a spare host has never run a project
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  projects:
    exit: 0
    stdout: '[]'
  containers:
    status: absent

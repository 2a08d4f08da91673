about: docker 20.10 without the plugin
origin: made
now: '2026-11-22T06:30:00Z'
samples:
  projects:
    exit: 125
    stderr: |
      unknown shorthand flag: 'a' in -a
      See 'docker --help'.
  containers:
    status: absent
  members: {exit: 0, stdout: ''}

about: no drill has ended yet
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects:
    exit: 0
    stdout: >
      {"name": "wiki", "directory": "/srv/wiki", "stage": "running", "facts": []}

about: the curl config file does not exist
origin: written
now: 2026-11-22T03:00:00Z
samples:
  health:
    exit: 26
    stderr: |
      curl: option -K: error encountered when reading a file
      curl: try 'curl --help' or 'curl --manual' for more information
  search: {status: absent}

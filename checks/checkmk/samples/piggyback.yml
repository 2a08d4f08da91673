about: the agent also relays a local check of another host
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  agent:
    exit: 0
    stdout: |
      <<<check_mk>>>
      Version: 2.3.0p12
      <<<mem>>>
      MemTotal: 1 kB
      <<<local:sep(0)>>>
      0 Backup - fresh
      <<<<guest1>>>>
      <<<local:sep(0)>>>
      2 Backup - too old
      <<<<>>>>
      <<<local:sep(0)>>>
      0 Queue - empty

about: the API uses other keys
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  tasks:
    exit: 0
    stdout: |
      [{"Type": "vzdump", "Status": "job errors"}]

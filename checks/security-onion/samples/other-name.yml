about: a container whose name does not begin with so- is missing
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  status:
    exit: 1
    stdout: |
      Security Onion Status
       Container │ Status │ Details
      ───────────┼────────┼────────
       relay │ missing │
       so-zeek │ running │ Up 3 hours

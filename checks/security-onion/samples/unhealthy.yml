about: so-status succeeds although a container fails its health check
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  status:
    exit: 0
    stdout: |
      Security Onion Status
       Container │ Status │ Details
      ───────────┼────────┼────────
       so-nginx │ running │ Up 3 hours (healthy)
       so-zeek │ running │ Up 3 hours (unhealthy)

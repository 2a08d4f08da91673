about: older versions print no unit after 0
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  text:
    exit: 0
    stdout: |2
        pool: tank
       state: ONLINE
        scan: scrub repaired 0 in 2h14m with 0 errors on Sun Nov  8 02:38:10 2026
      config:

      	NAME STATE READ WRITE CKSUM
      	tank ONLINE 0 0 0
      	  sda ONLINE 0 0 0

      errors: No known data errors
  list:
    status: absent

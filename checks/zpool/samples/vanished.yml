about: the second pool was not imported at boot
origin: written
now: '2026-11-22T01:00:00Z'
params:
  zpool_scrub_days: 40
previous:
  pools:
    - name: archive
  list: []
samples:
  text:
    exit: 0
    stdout: "  pool: tank\n state: ONLINE\n  scan: scrub repaired 0B in 01:11:42 with 0 errors on Sun Nov  8 01:35:43 2026\nconfig:\n\n\tNAME        STATE     READ WRITE CKSUM\n\ttank        ONLINE       0     0     0\n\t  mirror-0  ONLINE       0     0     0\n\t    sda     ONLINE       0     0     0\n\t    sdb     ONLINE       0     0     0\n\nerrors: No known data errors\n"
  list:
    exit: 0
    stdout: "tank\t3985729650688\t1328576550229\t2657153100459\t-\t-\t3\t33\t1.00\tONLINE\t-\n"

about: the scheduled snapshots of one dataset have stopped
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  snapshots:
    exit: 0
    stdout: "tank/home@autosnap_2026-12-22_03:00:00_daily\t1797908400\t65536\ntank/home@autosnap_2026-12-23_03:00:00_daily\t1797994800\t\
      65536\ntank/home@autosnap_2026-12-24_03:00:00_daily\t1798081200\t65536\ntank/home@autosnap_2026-12-25_03:00:00_daily\t1798167600\t\
      65536\ncopy/home@autosnap_2026-12-17_03:00:00_daily\t1797476400\t65536\ncopy/home@autosnap_2026-12-18_03:00:00_daily\t1797562800\t\
      65536\ncopy/home@autosnap_2026-12-19_03:00:00_daily\t1797649200\t65536\ncopy/home@autosnap_2026-12-20_03:00:00_daily\t1797735600\t\
      65536\n"

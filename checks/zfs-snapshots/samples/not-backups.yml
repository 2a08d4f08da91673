about: old snapshots that no schedule makes (template, manual, image layer) beside fresh ones
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  snapshots:
    exit: 0
    stdout: "tank/home@autosnap_2026-12-22_03:00:00_daily\t1797908400\t65536\ntank/home@autosnap_2026-12-23_03:00:00_daily\t1797994800\t\
      65536\ntank/home@autosnap_2026-12-24_03:00:00_daily\t1798081200\t65536\ntank/home@autosnap_2026-12-25_03:00:00_daily\t1798167600\t\
      65536\nrpool/data/base-9000-disk-0@__base__\t1780887600\t65536\nrpool/data/vm-101-disk-0@before-upgrade\t1797130800\t65536\ntank/docker/6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b@417702215\t\
      1795575600\t65536\n"

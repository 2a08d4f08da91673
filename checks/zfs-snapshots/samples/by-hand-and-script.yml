about: dated snapshots by hand do not count, nor do they hide that a script has stopped
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  snapshots:
    exit: 0
    stdout: "tank/a@2026-11-15\t1794711600\t0\ntank/b@before-2026-11-25\t1795575600\t0\ntank/b@before-2026-12-05\t1796439600\t0\ntank/c@snap-2026-12-20\t\
      1797735600\t0\ntank/c@snap-2026-12-21\t1797822000\t0\ntank/c@test\t1798167600\t0\n"

about: a new server without datastores and jobs
origin: written
now: 2026-11-22T01:00:00Z
samples:
  gc: {exit: 0, stdout: "[]\n"}
  verify: {exit: 0, stdout: "[]\n"}
  prune: {exit: 0, stdout: "[]\n"}
  sync: {exit: 0, stdout: "[]\n"}
  push: {exit: 0, stdout: "[]\n"}

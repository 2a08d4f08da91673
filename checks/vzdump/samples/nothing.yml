about: vzdump is installed, but has never run
origin: written                                   # grep(1), ls(1)
now: '2026-11-22T07:00:00Z'
samples:
  log: {exit: 1, stdout: ""}
  logs: {exit: 0, stdout: "total 0\n"}
  dumps: {exit: 0, stdout: "total 0\n"}
  machines: {exit: 0, stdout: '[{"vmid": 101, "status": "running"}]'}
  containers: {exit: 0, stdout: '[{"vmid": 110, "status": "running"}]'}

about: opsdeck has four snapshots of a container, and has failed to remove one
origin: written
now: '2027-01-01T14:00:00Z'
samples:
  machines: {exit: 0, stdout: '[]'}
  containers:
    exit: 0
    stdout: '[{"vmid": 101, "name": "web", "status": "running", "mem": 1073741824, "uptime": 3600, "type": "lxc"}]'
  onboot: {exit: 1, stdout: ''}
  configs:
    exit: 0
    stdout: |
      cluster=lab-1a2b3c

      here=1
      id=101
      kind=CT
      name=web
      snapshots=clean,1797000000,P-1,never opsdeck-P-12-abcd,1798808677,P-12,1799413478 opsdeck-P-3-77e0,1797500000,P-3,1798104800 opsdeck-P-9-c35d,1798800000,P-9,

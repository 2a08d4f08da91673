about: no jobs
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      []
  uncovered:
    exit: 0
    stdout: |
      [{"vmid": 100, "name": "vm0", "type": "qemu"}, {"vmid": 101, "name": "vm1", "type": "qemu"}, {"vmid": 102, "name": "vm2", "type": "qemu"}, {"vmid": 103, "name": "vm3", "type": "qemu"}, {"vmid": 104, "name": "vm4", "type": "qemu"}, {"vmid": 105, "name": "vm5", "type": "qemu"}, {"vmid": 106, "name": "vm6", "type": "qemu"}, {"vmid": 107, "name": "vm7", "type": "qemu"}, {"vmid": 108, "name": "vm8", "type": "qemu"}, {"vmid": 109, "name": "vm9", "type": "qemu"}, {"vmid": 110, "name": "vm10", "type": "qemu"}]
  scheduler: {exit: 0, stdout: "active\n"}

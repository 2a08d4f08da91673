about: a standby volume always requires a restore, and a node has not loaded the module for encrypted volumes
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  k3s:
    exit: 0
    stdout: |
      {"kind": "List", "items": [
      {"kind": "Volume", "metadata": {"name": "spare"}, "spec": {"numberOfReplicas": 2}, "status": {"state": "attached", "robustness": "healthy", "restoreRequired": true, "isStandby": true}},
      {"kind": "Node", "metadata": {"name": "k1"}, "spec": {"allowScheduling": true}, "status": {"conditions": [{"type": "Ready", "status": "True"}, {"type": "Schedulable", "status": "True"}, {"type": "KernelModulesLoaded", "status": "False", "message": "dm_crypt is not loaded"}]}}
      ]}
  admin:
    status: absent
  kubectl:
    status: absent

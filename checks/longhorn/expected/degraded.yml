state: crit
summary: "shop/db: faulted: no usable replica; node k2: not ready: Kubernetes node k2 not ready: NodeStatusUnknown; shop/data: degraded: fewer than 3 replicas; shop/logs: no disk for a replica: replica scheduling failed; and 4 more"
items:
  - name: shop/data
    state: warn
    text: "degraded: fewer than 3 replicas"
  - name: shop/db
    state: crit
    text: "faulted: no usable replica"
  - name: shop/logs
    state: warn
    text: "no disk for a replica: replica scheduling failed"
  - name: shop/snap
    state: warn
    text: too many snapshots
  - name: shop/back
    state: warn
    text: being restored
  - name: shop/odd
    state: warn
    text: "unknown, attached"
  - name: shop/soon
    state: ok
    text: attaching
  - name: shop/mute
    state: unknown
    text: reports no robustness
  - name: node k1
    state: ok
    text: ready
  - name: "disk k1:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
  - name: node k2
    state: crit
    text: "not ready: Kubernetes node k2 not ready: NodeStatusUnknown"
  - name: "disk k2:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
metrics:
  volumes: 8.0
  "used k1:/var/lib/longhorn/": 0.30000000000000004
  "used k2:/var/lib/longhorn/": 0.30000000000000004

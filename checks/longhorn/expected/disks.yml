state: crit
summary: "disk k1:/var/lib/longhorn1/: 95% full; disk k2:/var/lib/longhorn/: not ready: Disk is not ready: mount point is gone; disk k1:/var/lib/longhorn/: 85% full; disk k2:/var/lib/longhorn1/: takes no new replicas: too full or overcommitted; and 2 more"
items:
  - name: shop/data
    state: ok
    text: "healthy, attached"
  - name: node k1
    state: ok
    text: ready
  - name: "disk k1:/var/lib/longhorn/"
    state: warn
    text: "85% full"
  - name: "disk k1:/var/lib/longhorn1/"
    state: crit
    text: "95% full"
  - name: node k2
    state: ok
    text: ready
  - name: "disk k2:/var/lib/longhorn/"
    state: crit
    text: "not ready: Disk is not ready: mount point is gone"
  - name: "disk k2:/var/lib/longhorn1/"
    state: warn
    text: "takes no new replicas: too full or overcommitted"
  - name: node k3
    state: warn
    text: lacks MountPropagation
  - name: "disk k3:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
  - name: node k4
    state: warn
    text: "ready, but takes no new replicas"
  - name: "disk k4:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
  - name: node k5
    state: ok
    text: "ready, scheduling disabled"
  - name: "disk k5:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
metrics:
  volumes: 1.0
  "used k1:/var/lib/longhorn/": 0.85
  "used k1:/var/lib/longhorn1/": 0.95
  "used k2:/var/lib/longhorn/": 0.30000000000000004
  "used k2:/var/lib/longhorn1/": 0.5
  "used k3:/var/lib/longhorn/": 0.30000000000000004
  "used k4:/var/lib/longhorn/": 0.30000000000000004
  "used k5:/var/lib/longhorn/": 0.30000000000000004

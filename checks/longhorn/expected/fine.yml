state: ok
summary: "2 volumes fine, 3 nodes ready"
items:
  - name: shop/data
    state: ok
    text: "healthy, attached"
  - name: shop/cold
    state: ok
    text: detached
  - name: node k1
    state: ok
    text: ready
  - name: "disk k1:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
  - name: node k2
    state: ok
    text: ready
  - name: "disk k2:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
  - name: node k3
    state: ok
    text: ready
  - name: "disk k3:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
metrics:
  volumes: 2.0
  "used k1:/var/lib/longhorn/": 0.30000000000000004
  "used k2:/var/lib/longhorn/": 0.30000000000000004
  "used k3:/var/lib/longhorn/": 0.30000000000000004

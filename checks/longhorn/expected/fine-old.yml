state: ok
summary: "1 volume fine, 1 node ready"
items:
  - name: shop/data
    state: ok
    text: "healthy, attached"
  - name: node k1
    state: ok
    text: ready
  - name: "disk k1:/var/lib/longhorn/"
    state: ok
    text: "less than 80% full"
metrics:
  volumes: 1.0
  "used k1:/var/lib/longhorn/": 0.30000000000000004

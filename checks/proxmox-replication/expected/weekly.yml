state: ok
summary: "1 job, none failed"
items:
  - name: "101-0"
    state: ok
    text: to pve2

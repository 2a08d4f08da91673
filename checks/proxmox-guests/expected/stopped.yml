state: crit
summary: "must run, but not on this node: mail; 101 dns1: stopped, but must run; 200 web: stopped, but starts at boot"
items:
  - name: "101 dns1"
    state: crit
    text: "stopped, but must run"
  - name: "102 lab"
    state: ok
    text: running
  - name: "103 win"
    state: ok
    text: running
  - name: "200 web"
    state: warn
    text: "stopped, but starts at boot"
  - name: "201 copy"
    state: ok
    text: "stopped, locked (backup)"
metrics:
  running: 2.0
  guests: 5.0
columns:
  "101 dns1": {id: guest/101, vmid: 101, guest: dns1}
  "102 lab": {id: guest/102, vmid: 102, memory: 1073741824, up: 1795305600, guest: lab}
  "103 win": {id: guest/103, vmid: 103, memory: 1073741824, up: 1795305600, guest: win}
  "200 web": {id: guest/200, vmid: 200, guest: web}
  "201 copy": {id: guest/201, vmid: 201, guest: copy}

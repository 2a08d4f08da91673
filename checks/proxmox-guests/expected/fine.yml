state: ok
summary: "2 of 3 guests running, all that must run"
items:
  - name: "101 dns1"
    state: ok
    text: running
  - name: "102 lab"
    state: ok
    text: stopped
  - name: "200 web"
    state: ok
    text: running
metrics:
  running: 2.0
  guests: 3.0
columns:
  "101 dns1": {id: guest/101, vmid: 101, memory: 1073741824, up: 1795305600, guest: dns1}
  "102 lab": {id: guest/102, vmid: 102, guest: lab}
  "200 web": {id: guest/200, vmid: 200, memory: 1073741824, up: 1795305600, guest: web}

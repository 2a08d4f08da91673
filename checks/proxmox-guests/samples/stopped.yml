about: a guest from the params and one with onboot are stopped
origin: written
now: '2026-11-22T01:00:00Z'
params:
  proxmox_guests:
  - dns1
  - mail
samples:
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "dns1", "status": "stopped", "cpus": 2, "maxmem": 2147483648, "mem": 0, "uptime": 0}, {"vmid": 102, "name": "lab", "status": "running", "cpus": 2, "maxmem": 2147483648, "mem": 1073741824, "uptime": 3600}, {"vmid": 103, "name": "win", "status": "running", "cpus": 2, "maxmem": 2147483648, "mem": 1073741824, "uptime": 3600}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 200, "name": "web", "status": "stopped", "cpus": 2, "maxmem": 2147483648, "mem": 0, "uptime": 0}, {"vmid": 201, "name": "copy", "status": "stopped", "cpus": 2, "maxmem": 2147483648, "mem": 0, "uptime": 0, "lock": "backup"}]
  configs:
    status: absent
  onboot:
    exit: 0
    stdout: |
      /etc/pve/qemu-server/101.conf:memory: 2048
      /etc/pve/qemu-server/101.conf:onboot: 1
      /etc/pve/qemu-server/102.conf:memory: 2048
      /etc/pve/qemu-server/102.conf:memory: 2048
      /etc/pve/qemu-server/102.conf:onboot: 1
      /etc/pve/lxc/200.conf:memory: 512
      /etc/pve/lxc/200.conf:onboot: 1

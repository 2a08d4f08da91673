about: a template, a stopped guest that need not run (only its snapshot has onboot), the rest runs
origin: written
now: '2026-11-22T01:00:00Z'
params:
  proxmox_guests:
  - 101
  - web
samples:
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "dns1", "status": "running", "cpus": 2, "maxmem": 2147483648, "mem": 1073741824, "uptime": 3600}, {"vmid": 102, "name": "lab", "status": "stopped", "cpus": 2, "maxmem": 2147483648, "mem": 0, "uptime": 0}, {"vmid": 900, "name": "debian-13", "status": "stopped", "cpus": 2, "maxmem": 2147483648, "mem": 0, "uptime": 0, "template": 1}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 200, "name": "web", "status": "running", "cpus": 2, "maxmem": 2147483648, "mem": 1073741824, "uptime": 3600, "type": "lxc"}]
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

about: backups are running after late and failed ones
origin: written
now: '2026-11-22T07:00:00Z'
previous:
  judged: 1795329900
  guests: [{id: "302", at: 1795071600}, {id: "303", failed: true, why: got timeout}]
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-301.log:2026-11-22 06:50:00 INFO: Starting Backup of VM 301 (qemu)
      /var/log/vzdump/qemu-302.log:2026-11-22 06:50:00 INFO: Starting Backup of VM 302 (qemu)
      /var/log/vzdump/qemu-302.log:2026-11-22 06:50:00 INFO: creating Proxmox Backup Server archive 'vm/302/2026-11-22T06:50:00Z'
      /var/log/vzdump/qemu-303.log:2026-11-22 06:50:00 INFO: Starting Backup of VM 303 (qemu)
      /var/log/vzdump/qemu-303.log:2026-11-22 06:50:00 INFO: creating Proxmox Backup Server archive 'vm/303/2026-11-22T06:50:00Z'
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795330200 qemu-301.log
      -rw-r--r-- 1 0 0 912 1795330200 qemu-302.log
      -rw-r--r-- 1 0 0 912 1795330200 qemu-303.log
  dumps:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 4096 1793602800 vzdump-qemu-301-2026_11_02-06_58_00.vma.zst
  machines:
    exit: 0
    stdout: |
      [{"vmid": 301, "lock": "backup"},
       {"vmid": 302, "lock": "backup"},
       {"vmid": 303, "lock": "backup"}]
  containers:
    exit: 0
    stdout: |
      []

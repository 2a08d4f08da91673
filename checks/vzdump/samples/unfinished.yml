about: one guest is done, the other is being backed up
origin: written                                   # PVE::VZDump
now: '2026-11-22T02:01:50Z'
params:
  vzdump_guests:
  - 101
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:03 INFO: Starting Backup of VM 101 (qemu)
      /var/log/vzdump/qemu-101.log:2026-11-22 02:01:44 INFO: Finished Backup of VM 101 (00:01:41)
      /var/log/vzdump/lxc-110.log:2026-11-22 02:01:44 INFO: Starting Backup of VM 110 (lxc)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r----- 1 0 33 1340 1795312904 qemu-101.log
      -rw-r----- 1 0 33  988 1795312930 lxc-110.log
  dumps:
    exit: 0
    stdout: |
      total 4194304
      -rw-r--r-- 1 0 0 2147483648 1795312900 vzdump-qemu-101-2026_11_22-02_00_03.vma.zst
      -rw-r--r-- 1 0 0         11 1795312900 vzdump-qemu-101-2026_11_22-02_00_03.vma.zst.notes
      -rw-r--r-- 1 0 0       1340 1795312900 vzdump-qemu-101-2026_11_22-02_00_03.log
      -rw-r--r-- 1 0 0  104857600 1795312928 vzdump-lxc-110-2026_11_22-02_01_44.tar.zst
      -rw-r--r-- 1 0 0  104857600 1795226528 vzdump-lxc-110-2026_11_21-02_01_44.tar.zst
  machines: {exit: 0, stdout: '[{"vmid": 101, "status": "running"}]'}
  containers: {exit: 0, stdout: '[{"vmid": 110, "status": "running", "lock": "backup"}]'}

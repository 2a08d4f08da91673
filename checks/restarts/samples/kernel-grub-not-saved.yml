about: GRUB starts its first entry, whatever was saved
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mark:
    exit: 1
    stdout: ''
  kernel:
    exit: 0
    stdout: |
      6.1.0-9-amd64
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.0-9-amd64
      /lib/modules/6.1.0-10-amd64
  grub:
    exit: 0
    stdout: |
      /etc/default/grub:GRUB_DEFAULT=0
      /boot/grub/grubenv:saved_entry=gnulinux-advanced-0f3c>gnulinux-6.1.0-9-amd64-advanced-0f3c
  needrestart:
    status: absent
  pin:
    status: absent
  next_pin:
    status: absent
  dnf:
    status: absent
  container:
    status: absent

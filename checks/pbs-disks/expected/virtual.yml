state: ok
summary: "1 disk passed, 2 virtual disks without SMART"
items:
  - name: sda
    state: ok
    text: virtual
  - name: vda
    state: ok
    text: virtual
  - name: sdb
    state: ok
    text: passed

about: lsblk 2.38 with virtual disks
origin: made
now: '2027-01-01T09:02:53Z'
params:
  name: web1
samples:
  lsblk:
    exit: 0
    stdout: |
      {
         "blockdevices": [
            {
               "name": "zram0",
               "type": "disk",
               "size": 0,
               "model": null,
               "serial": null
            },{
               "name": "vda",
               "type": "disk",
               "size": 274877906944,
               "model": null,
               "serial": null
            }
         ]
      }
reference:
  block-devices: |
    disk vda 274877906944

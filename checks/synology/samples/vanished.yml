about: a drive is no longer detected
origin: written
now: '2026-11-22T03:00:00Z'
previous:
  disks:
    - name: Drive 7
  pools: []
samples:
  storage:
    exit: 0
    stdout: |
      [Line 278] Exec WebAPI:  api=SYNO.Storage.CGI.Storage, version=1, method=load_info, param={}, runner=
      {
         "data": {
            "disks": [
               {
                  "id": "sda",
                  "name": "Drive 1",
                  "longName": "Drive 1",
                  "model": "Example NAS 4TB         ",
                  "status": "normal",
                  "overview_status": "normal",
                  "smart_status": "normal",
                  "temp": 37,
                  "unc": 0,
                  "remain_life": -1,
                  "exceed_bad_sector_thr": false,
                  "below_remain_life_thr": false,
                  "size_total": "4000787030016"
               },
               {
                  "id": "sdb",
                  "name": "Drive 2",
                  "longName": "Drive 2",
                  "model": "Example NAS 4TB         ",
                  "status": "normal",
                  "overview_status": "normal",
                  "smart_status": "normal",
                  "temp": 38,
                  "unc": 0,
                  "remain_life": -1,
                  "exceed_bad_sector_thr": false,
                  "below_remain_life_thr": false,
                  "size_total": "4000787030016"
               }
            ],
            "env": {
               "bay_number": "4",
               "status": {
                  "system_crashed": false,
                  "system_need_repair": false
               }
            },
            "storagePools": [
               {
                  "id": "reuse_1",
                  "device_type": "shr_with_1_disk_protect",
                  "status": "normal",
                  "size": {
                     "total": "3995767111680",
                     "used": "3995767111680"
                  },
                  "disks": [
                     "sda",
                     "sdb"
                  ]
               }
            ],
            "volumes": [
               {
                  "id": "volume_1",
                  "vol_path": "/volume1",
                  "fs_type": "btrfs",
                  "status": "normal",
                  "size": {
                     "total": "3835859894272",
                     "used": "1200000000000"
                  }
               }
            ]
         },
         "httpd_restart": false,
         "success": true
      }

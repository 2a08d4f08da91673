about: a virtual disk, whose type smartctl 7.3 does not know
origin: made
now: '2026-11-22T01:00:00Z'
params:
  disks:
  - /dev/vda
samples:
  disks:
    each:
    - name: /dev/vda
      exit: 1
      stdout: |
        {
          "json_format_version": [
            1,
            0
          ],
          "smartctl": {
            "version": [
              7,
              3
            ],
            "svn_revision": "5338",
            "platform_info": "x86_64-linux-6.18.44-custom",
            "build_info": "(local build)",
            "argv": [
              "smartctl",
              "-j",
              "-a",
              "/dev/vda"
            ],
            "messages": [
              {
                "string": "/dev/vda: Unable to detect device type",
                "severity": "error"
              }
            ],
            "exit_status": 1
          },
          "local_time": {
            "time_t": 1795329832,
            "asctime": "Sun Nov 22 06:43:52 2026 UTC"
          }
        }
  members:
    each: []
  scan:
    exit: 0
    stdout: |
      {
        "json_format_version": [
          1,
          0
        ],
        "smartctl": {
          "version": [
            7,
            3
          ],
          "exit_status": 0
        },
        "devices": []
      }

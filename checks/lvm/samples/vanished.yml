about: the only disk of the second volume group has died
origin: written
now: '2026-11-22T01:00:00Z'
previous:
  volumes:
    - name: media/films
samples:
  volumes:
    exit: 0
    stdout: |
      {
        "report": [
          {
            "lv": [
              {
                "vg_name": "vg0",
                "lv_name": "root",
                "lv_size": "10737418240",
                "data_percent": "",
                "metadata_percent": "",
                "lv_attr": "-wi-ao----"
              },
              {
                "vg_name": "vg0",
                "lv_name": "data",
                "lv_size": "10737418240",
                "data_percent": "51.20",
                "metadata_percent": "12.03",
                "lv_attr": "twi-aotz--"
              },
              {
                "vg_name": "vg0",
                "lv_name": "vm-101",
                "lv_size": "10737418240",
                "data_percent": "99.80",
                "metadata_percent": "",
                "lv_attr": "Vwi-aotz--"
              }
            ]
          }
        ]
      }
  groups:
    exit: 0
    stdout: |
      {
        "report": [
          {
            "vg": [
              {
                "vg_name": "vg0",
                "vg_size": "107374182400",
                "vg_free": "21474836480",
                "vg_attr": "wz--n-",
                "pv_count": "2",
                "vg_missing_pv_count": "0"
              }
            ]
          }
        ]
      }

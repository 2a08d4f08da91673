about: limits that no value can meet
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  json:
    exit: 0
    stdout: |
      {
         "nct6779-isa-0290": {
            "in1": {
               "in1_input": 1.1,
               "in1_min": 1.9,
               "in1_max": 0.4,
               "in1_alarm": 1
            },
            "in4": {
               "in4_input": 1.1,
               "in4_min": 0.5,
               "in4_max": 0,
               "in4_alarm": 1
            },
            "in5": {
               "in5_input": 1.1,
               "in5_min": 2.04,
               "in5_max": 2.04,
               "in5_alarm": 1
            },
            "temp2": {
               "temp2_input": 41,
               "temp2_min": 96,
               "temp2_max": 12,
               "temp2_alarm": 1
            },
            "temp3": {
               "temp3_input": 41,
               "temp3_min": 127,
               "temp3_max": 127,
               "temp3_alarm": 1
            }
         }
      }

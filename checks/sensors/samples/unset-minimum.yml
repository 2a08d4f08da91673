about: only the minimum of a temperature is unset, and a voltage is too low
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  json:
    exit: 0
    stdout: |
      {
         "nct6779-isa-0290": {
            "in1": {
               "in1_input": 2.7,
               "in1_min": 3.0,
               "in1_max": 3.6,
               "in1_alarm": 1
            },
            "temp2": {
               "temp2_input": 88,
               "temp2_min": 127,
               "temp2_max": 80,
               "temp2_alarm": 1
            }
         }
      }

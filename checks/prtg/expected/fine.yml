state: ok
summary: none of 2 sensors is down (this check is untested)
metrics:
  down: 0.0
  warning: 0.0

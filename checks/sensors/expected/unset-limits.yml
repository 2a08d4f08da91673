state: ok
summary: 1 chip, 2 temperatures below the limits

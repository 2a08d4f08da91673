about: state P without metrics, units, single quotes, and MRPE without the name of its plugin
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  agent:
    exit: 0
    stdout: "<<<check_mk>>>\nVersion: 2.3.0p12\n<<<mem>>>\nMemTotal: 1 kB\n<<<local:sep(0)>>>\nP Plain - nothing to measure\nP Room temp=21C;5:30;2:40 pleasant\nP 'Mail spool' size=95MB;50;90 large\n<<<mrpe>>>\nLoad 1 high (5 min) today\x01more lines\n"

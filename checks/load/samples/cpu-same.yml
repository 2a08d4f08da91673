about: the same output is judged again later
origin: written
now: '2026-11-22T06:00:00Z'
previous: {uptime: 10060, booted: 1795310000, cpu: 0.1, ticks: {all: 2012000, idle: 1609000}}
samples:
  loadavg: {exit: 0, stdout: "0.52 0.48 0.40 2/145 6210\n"}
  cpus: {exit: 0, stdout: "0-1\n"}
  since: {exit: 0, stdout: "10060.00 15090.00\n"}
  stat: {exit: 0, stdout: "cpu  302500 0 100500 1598000 11000 0 0 0 0 0\n"}
  container: {status: absent}
  own_cpu: {status: absent}
  own_io: {status: absent}

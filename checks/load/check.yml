title: Load
about: >
  The average load of the last 15 minutes per CPU. Processes that wait for a disk count too: a high load with idle CPUs
  means that a disk or a network file system hangs. An LXC guest sees the load of its node, so there it counts only
  while the guest's own processes wait half of the time.
system: Load
list: 1
applies: {tags: [linux]}
every: 60s
params:
  load_warn: {type: number, default: 2, help: warn from this load per CPU}
  load_crit: {type: number, default: 4, help: critical from this load per CPU}
commands:
  loadavg:
    argv: [/usr/bin/cat, /proc/loadavg]
    read: lines
  cpus:
    argv: [/usr/bin/cat, /sys/devices/system/cpu/online]
    optional: true
    read: lines
  since:
    argv: [/usr/bin/cat, /proc/uptime]
    timeout: 5s
    optional: true
    read: lines
  stat:
    argv: [/usr/bin/head, -n, "1", /proc/stat]
    timeout: 5s
    optional: true
    read: lines
  container:
    argv: [/usr/bin/cat, /run/systemd/container]
    present: /run/systemd/container
    optional: true
    read: lines
  own_cpu:
    argv: [/usr/bin/cat, /sys/fs/cgroup/cpu.pressure]
    present: /run/systemd/container
    optional: true
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  own_io:
    argv: [/usr/bin/cat, /sys/fs/cgroup/io.pressure]
    present: /run/systemd/container
    optional: true
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
facts: |
  def first_line: .value // [] | first // "";
  # "0-3,6" means five CPUs.
  def count_cpus: [split(",")[] | split("-") | map(num) | last - first + 1] | add;
  # "cpu USER NICE SYSTEM IDLE IOWAIT IRQ SOFTIRQ STEAL GUEST GUEST_NICE". USER and NICE include the last two.
  def ticks: words[1:9] | map(num) | if length == 8 and all(.[]; . != null)
    then {all: add, idle: (.[3] + .[4])} else null end;
  {load: (.loadavg | first_line | words[:3] | map(num)), cpus: (.cpus | first_line | count_cpus),
   uptime: (.since | first_line | words[0] | num), ticks: (.stat | first_line | ticks),
   # Other containers see all CPUs of their node, so that load and CPUs belong together.
   lxc: (.container | first_line | startswith("lxc")),
   waiting: ([.own_cpu, .own_io | .value | list[] | select(.kind == "some") | .avg300 | ltrimstr("avg300=") | num]
     | max)}
  | .counts = ((.lxc | not) or .waiting >= 50)
  | .each = (if .load[2] then .load[2] / (.cpus // 1) else null end)
  | .warn = $params.load_warn
  | .crit = $params.load_crit
  # The output is a little older than $now, so keep the time of the boot until there is another.
  | .booted = (if .uptime == null then null
      elif $previous.booted != null and (.uptime == $previous.uptime
        or (.uptime > $previous.uptime and ($now - .uptime - $previous.booted | fabs) < 60)) then $previous.booted
      else $now - .uptime | floor end)
  | .hidden = ([{at: .booted, text: "booted"}] | events)
  | .cpu = (if .ticks == null or $previous.ticks == null then null
      elif .booted != $previous.booted or .ticks.all < $previous.ticks.all then null
      elif .ticks.all == $previous.ticks.all then $previous.cpu
      else 1 - (.ticks.idle - $previous.ticks.idle) / (.ticks.all - $previous.ticks.all)
        | [0, (. * 1000 | round) / 1000, 1] | sort[1] end)
rules:
  - when: .each == null
    state: unknown
    say: '"/proc/loadavg has no load averages"'
  - when: .lxc and .waiting == null and .each >= .warn
    state: unknown
    say: '"the load is high, but may be that of the node: this container has no /sys/fs/cgroup/cpu.pressure"'
  - when: .counts and .cpus != null and .each >= .crit
    state: crit
    say: '"load above \(.crit) per CPU for 15 minutes (\(.cpus | count_text("CPU"; "CPUs")))"'
  - when: .counts and .each >= .warn and (.cpus == null or .each < .crit)
    state: warn
    say: >
      "load above \(.warn) per CPU for 15 minutes (\(.cpus // "unknown number of" | count_text("CPU"; "CPUs")))"
ok: >
  if .counts then "load below \(.warn) per CPU (\(.cpus // "unknown number of" | count_text("CPU"; "CPUs")))"
  else "this container is not overloaded (the load is that of its node)" end
columns:
  - {name: cpu, unit: ratio, view: fleet, position: 10, value: .cpu, help: how busy all CPUs were since the last run}
  - {name: up, unit: time, view: fleet, position: 80, value: .booted, help: how long ago the host booted}
metrics:
  - {name: load1, unit: count, value: '.load[0]'}
  - {name: load5, unit: count, value: '.load[1]'}
  - {name: load15, unit: count, value: '.load[2]'}
  - {name: cpus, unit: count, value: .cpus}
  - {name: uptime, unit: seconds, value: .uptime}
  - {name: cpu, unit: ratio, value: .cpu}
detect: {paths: [/proc/loadavg]}

title: Pressure
about: >
  How much of the time processes waited for CPU, memory or disk (Linux pressure stall information). A limit counts once
  it is exceeded in both the last minute and the last five minutes. On RHEL, boot with psi=1.
system: Pressure (PSI)
list: 1
applies: {tags: [linux]}
every: 60s
params:
  pressure_cpu_warn: {type: number, unit: percent, default: 80,
    help: warn when some processes wait for a CPU this much of the time}
  pressure_memory_warn: {type: number, unit: percent, default: 10,
    help: warn when all processes wait for memory this much of the time}
  pressure_memory_crit: {type: number, unit: percent, default: 40,
    help: critical when all processes wait for memory this much of the time}
  pressure_io_warn: {type: number, unit: percent, default: 40,
    help: warn when all processes wait for a disk this much of the time}
  pressure_io_crit: {type: number, unit: percent, default: 80,
    help: critical when all processes wait for a disk this much of the time}
commands:
  cpu:
    argv: [/usr/bin/cat, /proc/pressure/cpu]
    present: /proc/pressure
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  memory:
    argv: [/usr/bin/cat, /proc/pressure/memory]
    present: /proc/pressure
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  io:
    argv: [/usr/bin/cat, /proc/pressure/io]
    present: /proc/pressure
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  # In a container, /proc/pressure describes the whole node.
  own_cpu:
    argv: [/usr/bin/cat, /sys/fs/cgroup/cpu.pressure]
    present: /run/systemd/container
    optional: true
    timeout: 5s
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  own_memory:
    argv: [/usr/bin/cat, /sys/fs/cgroup/memory.pressure]
    present: /run/systemd/container
    optional: true
    timeout: 5s
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  own_io:
    argv: [/usr/bin/cat, /sys/fs/cgroup/io.pressure]
    present: /run/systemd/container
    optional: true
    timeout: 5s
    read: {type: table, separator: blank, columns: [kind, avg10, avg60, avg300, total]}
  loadavg:
    argv: [/usr/bin/cat, /proc/loadavg]
    present: /proc/pressure
    optional: true
    timeout: 5s
    read: lines
  diskstats:
    argv: [/usr/bin/cat, /proc/diskstats]
    present: /proc/pressure
    optional: true
    timeout: 5s
    read: {type: lines, empty: true}
facts: |
  def share: split("=")[1] | num / 100;
  def waiting($kind): if .value == null then null else
    [.value[] | select(.kind == $kind)] | first | {minute: (.avg60 | share), five: (.avg300 | share)} end;
  (.loadavg.value | list | first // "" | words[:2] | map(num) | min) as $load
  | .diskstats.value as $disks
  | {cpu: ((.own_cpu | waiting("some")) // (.cpu | waiting("some"))),
     memory: ((.own_memory | waiting("full")) // (.memory | waiting("full"))),
     disk: ((.own_io | waiting("full")) // (.io | waiting("full")))}
  # The kernel counts a program that idles in io_uring as waiting. A real wait adds its share of the time to the
  # load, or shows as a request in progress (column 12).
  | .idle = ($load != null and $disks != null and $load * 1.5 < ([.disk.minute, .disk.five] | min)
      and all($disks[]; words[11] == "0"))
items: |
  def item($name; $warn; $crit; $who): select(. != null)
    | ([.minute, .five] | min * 100) as $lasting
    | ([$crit, $warn | select(. < 100 and $lasting >= .)] | first) as $limit
    | {name: $name, state: (if $limit == null then "ok" elif $limit == $crit then "crit" else "warn" end),
       text: (if $limit == null then "below \($warn)%" else "\($who) waited more than \($limit)% of the time" end)};
  [(.cpu | item("cpu"; $params.pressure_cpu_warn; 100; "some processes")),
   (.memory | item("memory"; $params.pressure_memory_warn; $params.pressure_memory_crit; "all processes")),
   (.idle as $idle
    | .disk | item("disk"; $params.pressure_io_warn; $params.pressure_io_crit; "all processes")
    | if $idle and .state != "ok" then . + ok("the disks are idle: probably a program that waits in io_uring")
      else . end)]
ok: '"no long waits for CPU, memory or disk"'
metrics:
  - {name: cpu, unit: ratio, value: .cpu.minute}
  - {name: memory, unit: ratio, value: .memory.minute}
  - {name: disk, unit: ratio, value: .disk.minute}
detect: {paths: [/proc/pressure/cpu]}

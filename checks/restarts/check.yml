title: Restarts needed
about: >
  Services that still use old libraries after an update, and reboots that a new kernel or a package needs. Services are
  only checked if needrestart is installed.
system: Restarts
list: 1
applies: {tags: [linux]}
every: 1h
view: updates
params:
  restarts_ignore: {type: list, help: services that need not be restarted}
commands:
  needrestart:
    argv: [/usr/sbin/needrestart, -b, -r, l]
    sudo: true
    present: /usr/sbin/needrestart
    exits: [0, 1, 2]
    timeout: 30s
    read: lines
  mark:
    argv: [/usr/bin/find, /run/reboot-required, /run/reboot-required.pkgs, -maxdepth, "0"]
    exits: [0, 1, 2]
    optional: true
    read: {kind: lines, empty: true}
  kernel:
    argv: [/usr/bin/uname, -r]
    read: lines
  modules:
    argv: [/usr/bin/find, /lib/modules/, -maxdepth, "1", -mindepth, "1"]
    exits: [0, 1]
    optional: true
    read: {kind: lines, empty: true}
  dnf:
    argv: [/usr/bin/dnf, -C, -q, needs-restarting, -r]
    present: /usr/bin/dnf
    sudo: true
    exits: [0, 1]
    optional: true
    timeout: 30s
    read: {kind: lines, empty: true}
  container:
    argv: [/usr/bin/cat, /run/systemd/container]
    present: /run/systemd/container
    optional: true
    read: lines
facts: |
  def values($key): [.needrestart.value | list[] | select(startswith("NEEDRESTART-\($key):")) | split(":")[1] | trim];
  def status($key): values($key) | first | num;
  # Numbers compare as numbers: 6.1.0-9 is older than 6.1.0-10.
  def version: [splits("[.+-]") | num // .];
  # Raspberry Pi OS installs a kernel for every board: 6.6.51+rpt-rpi-2712, 6.1.21-v7l+, 6.1.21+.
  def board: [match("-rpi-.+$|(-v[678].*)?[+]$").string][0];
  def flavour: board // [match("(-cloud|-rt)?-[a-z][^-]*$").string][0] // "";
  def release: rtrimstr(flavour);
  (.kernel.value | list | first // "") as $running
  # A container runs the kernel of its node, whatever it has installed.
  | (.container.value == null) as $boots
  | [select($boots) | .modules.value | list[] | split("/") | last] as $kernels
  | {answered: (.needrestart.status == "ran"), running: $running,
     services: [values("SVC")[]
       | select(rtrimstr(".service") | IN($params.restarts_ignore | list[] | rtrimstr(".service")) | not)],
     containers: (values("CONT") | length),
     kernel_status: (if $boots then status("KSTA") else null end),
     kernel_runs: values("KCUR")[0], kernel_waits: values("KEXP")[0],
     microcode_status: (if $boots then status("UCSTA") else null end),
     gone: ($kernels != [] and ($running | IN($kernels[]) | not)),
     # Only kernels of the same flavour count, such as amd64.
     newer: ([$kernels[] | select(flavour == ($running | flavour) and (version[0] | type) == "number")
       | select(version > ($running | version))] | max_by(version)),
     packages_ask: ((.mark.value | list) != [] or any(.dnf.value | list[]; contains("Reboot is required")))}
  # needrestart expects the kernel that sorts last, even one of another flavour.
  | (.kernel_waits // $running) as $expected
  | if ($expected | flavour) != ($running | flavour)
      and (($expected | release) == ($running | release) or (($expected | board) != null and $kernels != []))
    then .kernel_waits = .newer else . end
rules:
  - when: .services != []
    state: warn
    say: >
      "\(.services | length | count_text("service uses"; "services use")) old libraries: "
      + (.services[:6] | join(", ")) + if .services[6] then " and \((.services | length) - 6) more" else "" end
  - when: .containers > 0
    state: warn
    say: '"\(.containers | count_text("container uses"; "containers use")) old libraries"'
  - when: .kernel_status >= 2 and .kernel_waits != null
    state: warn
    say: '"reboot to use the new kernel \(.kernel_waits) (running: \(.kernel_runs))"'
  - when: .microcode_status >= 2
    state: warn
    say: '"reboot to load the new CPU microcode"'
  - when: .gone
    state: warn
    say: '"reboot soon: the modules of the running kernel \(.running) were removed"'
  - when: .newer != null and (.gone or .answered | not)
    state: warn
    say: '"reboot to use the new kernel \(.newer) (running: \(.running))"'
  - when: .packages_ask
    state: warn
    say: '"updated packages need a reboot"'
items: '[.services[] | {name: ., state: "warn", told: true, text: "uses old libraries"}]'
ok: >
  if .answered then "no restart or reboot needed"
  else "no reboot needed (services are only checked with needrestart)" end
columns:
  - name: reboot
    view: [updates, fleet]
    position: 50
    help: whether a new kernel, new microcode or a package needs a reboot
    value: >
      if (.kernel_status >= 2 and .kernel_waits != null) or .microcode_status >= 2 or .gone or .packages_ask
        or (.newer != null and (.answered | not)) then "needed" else null end
steps:
  - {reboot: now}
metrics:
  - {name: services, unit: count, value: .services | length}
detect: {paths: [/usr/sbin/needrestart]}

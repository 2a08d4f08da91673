title: Restarts needed
about: >
  Services that still use old libraries after an update, and reboots that a new kernel or a package needs. Services are
  only checked if needrestart is installed. Old modules of Python, Perl, Ruby or Java are only seen after updates by opsdeck.
  These are suggestions at first, and warnings once they have waited too long.
system: Restarts
list: 1
roles: [system]
applies: {tags: [linux]}
every: 1h
view: updates
params:
  restarts_ignore: {type: list, help: services that need not be restarted}
  restarts_days: {type: number, unit: days, default: 7, help: how long a restart or reboot may wait before it is a warning}
commands:
  # Its scan of interpreters let any account become root (CVE-2024-48990). No option turns that off, so the function
  # that loads the scanners is replaced.
  needrestart:
    argv: [/usr/bin/perl, -MNeedRestart, -e,
      '*NeedRestart::needrestart_interp_init = sub ($) { 0 }; do "/usr/sbin/needrestart"; die $@ if $@', --, -b, -r, l]
    sudo: true
    present: /usr/sbin/needrestart
    exits: [0, 1, 2]
    timeout: 30s
    read: lines
  old_modules:
    script: modules.sh
    present: /run/opsdeck-old-modules
    optional: true
    read: {type: lines, empty: true}
  mark:
    argv: [/usr/bin/find, /run/reboot-required, /run/reboot-required.pkgs, -maxdepth, "0"]
    exits: [0, 1, 2]
    optional: true
    read: {type: lines, empty: true}
  kernel:
    argv: [/usr/bin/uname, -r]
    read: lines
  modules:
    argv: [/usr/bin/find, /lib/modules/, -maxdepth, "1", -mindepth, "1"]
    exits: [0, 1]
    optional: true
    read: {type: lines, empty: true}
  pin:
    argv: [/usr/bin/cat, /etc/kernel/proxmox-boot-pin]
    present: /etc/kernel/proxmox-boot-pin
    optional: true
    read: {type: lines, empty: true}
  next_pin:
    argv: [/usr/bin/cat, /etc/kernel/next-boot-pin]
    present: /etc/kernel/next-boot-pin
    optional: true
    read: {type: lines, empty: true}
  grub:
    argv: [/usr/bin/grep, -ars, -e, "^GRUB_DEFAULT=", -e, "^saved_entry=", /etc/default/grub, /etc/default/grub.d,
      /boot/grub/grubenv]
    present: /etc/default/grub
    exits: [0, 1, 2]
    optional: true
    read: {type: lines, empty: true}
  dnf:
    argv: [/usr/bin/dnf, -C, -q, needs-restarting, -r]
    present: /usr/bin/dnf
    sudo: true
    exits: [0, 1]
    optional: true
    timeout: 30s
    read: {type: lines, empty: true}
  container:
    argv: [/usr/bin/cat, /run/systemd/container]
    present: /run/systemd/container
    optional: true
    read: lines
facts: |
  def values($key): [.needrestart.value | list[] | select(startswith("NEEDRESTART-\($key):")) | split(":")[1] | trim];
  def status($key): values($key) | first | num;
  # Raspberry Pi OS installs a kernel for every board: 6.6.51+rpt-rpi-2712, 6.1.21-v7l+, 6.1.21+.
  def board: [match("-rpi-.+$|(-v[678].*)?[+]$").string][0];
  def flavour: board // [match("(-cloud|-rt)?-[a-z][^-]*$").string][0] // "";
  def release: rtrimstr(flavour);
  # 6.1.0-9 is older than 6.1.0-10. A further number marks a later build: +deb13 is older than +deb13.1, and
  # -427.el9 than -427.13.el9. So numbers sort after words.
  def version: [release | scan("[0-9]+|[a-z]+") | (num | values | [.]) // .];
  # The menu entry that GRUB starts. The last setting counts, and the files in grub.d are read in order.
  def grub_entry: [.grub.value | list[] | split(":") | {file: .[0], line: (.[1:] | join(":") | split(" #")[0])}]
    | (map(select(.file == "/etc/default/grub" or (.file | endswith(".cfg")))) | sort_by(.file)[-1].line // "") as $default
    | if $default | contains("saved") then map(select(.file | endswith("/grubenv")))[0].line // "" else $default end;
  # The installed kernel that is chosen for the next boot, or null if that takes the newest.
  def pinned($kernels): [(.next_pin, .pin | .value[0] | values | trim | select(IN($kernels[]))),
    (grub_entry as $entry | [$kernels[] | select(inside($entry))] | max_by(length))][0];
  def unless_ignored: select(rtrimstr(".service") | IN($params.restarts_ignore | list[] | rtrimstr(".service")) | not);
  (.kernel.value | list | first // "") as $running
  | ((.old_modules.value | list | unique) - values("SVC") | map(unless_ignored)) as $with_modules
  # A container runs the kernel of its node, whatever it has installed.
  | (.container.value == null) as $boots
  | [select($boots) | .modules.value | list[] | split("/") | last] as $kernels
  | {answered: (.needrestart.status == "ran"), running: $running, pinned: pinned($kernels),
     services: [values("SVC")[] | unless_ignored],
     containers: (values("CONT") | length),
     kernel_status: (if $boots then status("KSTA") else null end),
     kernel_runs: values("KCUR")[0], kernel_waits: values("KEXP")[0],
     microcode_status: (if $boots then status("UCSTA") else null end),
     gone: ($kernels != [] and ($running | IN($kernels[]) | not)),
     # Only kernels of the same flavour count, such as amd64.
     newer: ([$kernels[] | select(flavour == ($running | flavour) and (version[0] | type) == "array")
       | select(version > ($running | version))] | max_by(version)),
     packages_ask: ((.mark.value | list) != [] or any(.dnf.value | list[]; contains("Reboot is required")))}
  # needrestart expects the kernel that sorts last, even one of another flavour.
  | (.kernel_waits // $running) as $expected
  | if ($expected | flavour) != ($running | flavour)
      and (($expected | release) == ($running | release) or (($expected | board) != null and $kernels != []))
    then .kernel_waits = .newer
    # It can also take the first build of a version for the newer one.
    elif ($expected | version) < ($running | version) and ($running | IN($kernels[])) and ($expected | flavour) == ($running | flavour)
    then .kernel_waits = .newer else . end
  | if .pinned then .newer = null | .kernel_waits |= (if . == $running then . else null end) else . end
  | .needs = [(.services[] | {name: ., text: "uses old libraries: restart it"}),
      ($with_modules[] | {name: ., text: "may still run the old version of a module: restart it"}),
      (.containers | select(. > 0) | {name: "containers", text: "\(count_text("uses"; "use")) old libraries"}),
      ([if .pinned and .pinned != .running then "the pinned kernel \(.pinned) (running: \(.running))"
        elif .kernel_status >= 2 and .kernel_waits != null then "the new kernel \(.kernel_waits) (running: \(.kernel_runs))"
        elif .newer != null and (.gone or .answered | not) then "the new kernel \(.newer) (running: \(.running))"
        else null end,
        (select(.microcode_status >= 2) | "the new CPU microcode"), (select(.packages_ask) | "updated packages")]
       | join_nonempty(", ") | select(. != "") | {name: "reboot", text: "needed for \(.)"})]
  | .needs |= map(.name as $name | .since = ([$previous.needs[]? | select(.name == $name) | .since][0] // $now)
      | .due = .since + $params.restarts_days * 86400)
rules:
  - when: .running | test("^[0-9]") | not
    state: unknown
    say: '"`uname -r` printed no kernel version"'
  - when: .gone
    state: warn
    say: '"reboot soon: the modules of the running kernel \(.running) were removed"'
items: '[.needs[] | {name, text, state: (if $now >= .due then "warn" else "suggestion" end)}]'
valid_until: '[.needs[].due] | next_time($now; 86400)'
ok: >
  if any(.needs[]; .name == "reboot") then "a reboot is needed"
  elif .needs != [] then "restarts are needed"
  elif .answered then "no restart or reboot needed"
  else "no reboot needed (services are only checked with needrestart)" end
  + if .pinned == .running then "; the kernel is pinned to \(.pinned)" else "" end
columns:
  - name: reboot
    view: fleet
    position: 50
    help: whether a new kernel, new microcode or a package needs a reboot
    value: if .gone or any(.needs[]; .name == "reboot") then "needed" else null end
steps:
  - {reboot: now}
metrics:
  - {name: services, unit: count, value: .services | length}
detect: {paths: [/usr/bin/uname]}

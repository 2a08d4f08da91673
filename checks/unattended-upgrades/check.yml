title: Unattended upgrades
about: >
  Whether the host installs updates automatically: unattended-upgrades is switched on, its timers are active, and its
  last run was recent and without errors. With dnf-automatic, only its timer is checked.
system: unattended-upgrades
list: 1
applies: {tags: [unattended-upgrades]}
every: 15m
view: updates
params:
  unattended_days: {type: number, unit: days, default: 3, help: how old the last run may be}
commands:
  periodic:
    argv: [/usr/bin/apt-config, dump, "APT::Periodic"]
    present: /usr/bin/apt-config
    exits: any
    read: lines
  stamps:
    argv: [/usr/bin/ls, -l, --time-style=full-iso, /var/lib/apt/periodic]
    present: /var/lib/apt/periodic
    exits: any
    read: lines
  log:
    argv: [/usr/bin/tail, -n, "300", /var/log/unattended-upgrades/unattended-upgrades.log]
    sudo: true
    present: /usr/bin/unattended-upgrade
    read: {kind: lines, empty: true}
  timers:
    argv: [/usr/bin/systemctl, show, apt-daily.timer, apt-daily-upgrade.timer, dnf-automatic.timer,
      dnf-automatic-install.timer, --no-pager, -p, "Id,LoadState,ActiveState,UnitFileState"]
    present: /run/systemd/system
    optional: true
    read: {kind: fields, separator: "=", blocks: true}
facts: |
  # APT::Periodic::Unattended-Upgrade "1";
  def setting($name): [.periodic.value | list[] | select(startswith("APT::Periodic::\($name) "))] | first // ""
    | split("\"")[1];
  def is_dry: any(.[]; contains("Option --dry-run given"));
  (.log.value | list) as $log
  | [range($log | length) | select($log[.] | endswith("Starting unattended upgrades script"))] as $starts
  | [range($starts | length) as $i | $log[$starts[$i]:$starts[$i + 1]]] as $runs
  | ([$runs[] | select(is_dry | not)] | last // []) as $run
  | [.timers.value | list[] | select(.LoadState != "not-found")] as $timers
  | {lists: setting("Update-Package-Lists"), upgrade: setting("Unattended-Upgrade"),
     asked: (.periodic.status == "ran"), logged: (.log.status == "ran"), runs: ($runs | length),
     error: ([$run[] | select(contains(" ERROR ")) | split(" ERROR ")[1]] | first),
     # From the file that each run touches, or from the log.
     ran: ([(.stamps.value | list[] | select(endswith(" unattended-upgrades-stamp")) | words | "\(.[5])T\(.[6])Z"),
            ($run[-1:][] | words | "\(.[0])T\(.[1][:8])Z") | epoch] | max),
     dead: [$timers[] | select(.ActiveState != "active") | .Id | select(startswith("apt"))],
     automatic: [$timers[] | select(.ActiveState == "active") | .Id | select(startswith("dnf"))],
     days: $params.unattended_days}
rules:
  - when: .asked and (.lists | IN(null, "0"))
    state: crit
    say: '"package lists are not updated (APT::Periodic::Update-Package-Lists is \(.lists // "not set"))"'
  - when: .asked and (.upgrade | IN(null, "0"))
    state: crit
    say: '"unattended upgrades are off (APT::Periodic::Unattended-Upgrade is \(.upgrade // "not set"))"'
  - when: .asked and .dead != []
    state: crit
    say: '"not active: \(.dead | join(", "))"'
  - when: .error != null
    state: warn
    say: '"the last run failed: \(.error)"'
  - when: .ran != null and .ran < $now - .days * 86400
    state: crit
    say: '"the last run was on \(.ran | todate | .[:10])"'
  - when: .logged and .runs > 0 and .ran == null
    state: warn
    say: '"it has only made dry runs"'
  - when: .logged and .runs == 0 and .ran == null
    state: warn
    say: '"it has never run"'
  - when: (.asked or .logged | not) and .automatic == []
    state: unknown
    say: >
      "install unattended-upgrades or dnf-automatic, or exclude the host with `without: [unattended-upgrades]`"
ok: >
  if .ran != null then "ran within the last \(.days | count_text("day"; "days"))" else "\(.automatic[0]) is active" end
columns:
  - name: automatic
    position: 55
    help: whether the host installs updates by itself
    value: >
      if .asked then if any(.lists, .upgrade; IN(null, "0")) or .dead != [] then "off" else "on" end
      elif .automatic != [] then "on" else null end
metrics:
  - {name: age, unit: seconds, value: 'if .ran == null then null else $now - .ran end'}
valid_until: 'if .ran != null and .ran >= $now - .days * 86400 then .ran + .days * 86400 + 1 else $now + 86400 end'
detect: {paths: [/usr/bin/unattended-upgrade, /usr/bin/dnf-automatic]}

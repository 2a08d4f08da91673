title: systemd timers
about: >
  The systemd timers and what they start, compared with refs/HOST/timers. Inactive timers are marked "off" there.
  Warns about a timer that can never run, or whose service hangs or did not start. A timer that looks like a backup has a
  row in the table backups.
system: systemd timers
list: 1
applies: {tags: [linux]}
every: 5m
view: jobs
params:
  timers: {type: list, help: timers that must be active}
commands:
  timers:
    argv: [/usr/bin/systemctl, list-timers, --all, --output=json, --no-pager, --full]
    present: /run/systemd/system
    read: lines
  units:
    script: list.sh
    present: /run/systemd/system
    read: {type: table, columns: [unit, load, active, sub, description], empty: true}
  shown:
    script: show.sh
    present: /run/systemd/system
    optional: true
    timeout: 20s
    cap: 1M
    read: {type: fields, separator: "=", blocks: true}
logs: journal {item} {stem}.service
facts: |
  def full: if endswith(".timer") then . else "\(.).timer" end;
  # podman runs each health check in a transient unit that is named after the container's ID. The check `containers`
  # judges the result.
  def is_health_check: length > 64 and test("^[0-9a-f]{64}(-startup)?(-[0-9a-f]+)?[.](service|timer)$");
  # JSON since systemd 249; before, a table whose last columns are UNIT and ACTIVATES.
  def timers: if .[0] | startswith("[") then join("\n") | fromjson | .[]
    else .[] | words | {unit: .[-2], activates: .[-1]} | select(.unit // "" | endswith(".timer")) end;
  # The check units raises the alarm for a failed service. A reboot ends that alarm, so for a backup this check takes over.
  def without_second_alarm($service):
    if .failed and ($service.backup == null or $service.ActiveState == "failed") then .state = "suggestion" else . end
    | del(.failed);
  def item($timer; $service): ($service.User | if IN(null, "") then "root" else . end) as $account
    | {name: .unit, last: .ran, account: (if $service.User == null then null else $account end)}
      + if $timer == null then ok("active") else $timer | timer_result($service; $now) end
    | keep_failure($service; $previous.failures) | without_second_alarm($service)
    | as_backup_job($service + {account: $account}; $params);
  [.units.value | list[] | select(.active == "active") | .unit] as $active
  | [.reference | list[] | select(.except | not) | .entry | words[0]] as $expected
  | (reduce (.shown.value | list[]) as $block ({}; .[$block.Id | tostring] += $block)) as $shown
  | {timers: [.timers.value | select(.) | timers | select(all(.unit, .activates; is_health_check) | not)
       | {unit, activates: (.activates | if IN(null, "") then "-" else . end), on: (.unit | IN($active[])),
          ran: (.last | if type == "number" and . > 0 then . / 1e6 | floor else null end)}],
     off: ([select(.units.status == "ran") | $params.timers | list[] | full] - $active)}
  | .off as $off
  | .jobs = [.timers[] | select(.on or ($shown[.unit].UnitFileState == "enabled" and (.unit | IN($off[]) | not)))
      | item($shown[.unit]; $shown[.activates])
      | if .text == "the timer was stopped" and (.name | IN($expected[])) then .state = "drift" else . end]
  # If systemctl did not answer, the failures are still not known to be over.
  | .failures = (.jobs | known_failures(if . == [] then $previous.failures else {} end))
  | del(.jobs[].failure)
rules:
  - when: .timers == []
    state: unknown
    say: '"systemctl lists no timers"'
items: |
  (.timers | INDEX(.unit)) as $timers
  | [(.off[] | {name: .} + crit("not active"))] + (.jobs | sort_by(.state == "ok") | first_items(200))
  | map(.hidden.unfit //= if $timers[.name].on then "start" else "restart stop" end)
ok: '"\(.timers | length | count_text("timer"; "timers")) as in the reference"'
columns:
  - {name: account, position: 10, help: the account that runs the job}
  - {name: last, unit: time, view: [jobs, backups], position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: by, view: backups, position: 35, help: what makes the backups}
steps:
  - {unit: "{item}", do: restart}
  - {unit: "{item}", do: stop}
  - {unit: "{item}", do: start}
metrics:
  - {name: timers, unit: count, value: .timers | length}
baseline:
  type: lines
  from: >
    [.timers[] | "\(if .on then "" else "off " end)\(.unit) \(.activates)"] | unique
  follows:
    "unit * *.timer": "{name}"
    "file * /etc/systemd/system/*.timer": "{name}"
    "package install *": "+{name}*"
    "package remove *": "{name}*"
detect: {paths: [/run/systemd/system]}

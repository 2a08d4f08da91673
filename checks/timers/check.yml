title: systemd timers
about: >
  The systemd timers and what they start, compared with refs/HOST/timers. Inactive timers are marked "off" there.
system: systemd timers
list: 1
applies: {tags: [linux]}
every: 15m
view: units
params:
  timers: {type: list, help: timers that must be active}
commands:
  timers:
    argv: [/usr/bin/systemctl, list-timers, --all, --output=json, --no-pager, --full]
    present: /run/systemd/system
    read: lines
  units:
    argv: [/usr/bin/systemctl, list-units, --all, --type=timer, --no-legend, --plain, --full, --no-pager]
    present: /run/systemd/system
    read: {type: table, columns: [unit, load, active, sub, description], empty: true}
logs: journal {item} {stem}.service
facts: |
  def full: if endswith(".timer") then . else "\(.).timer" end;
  # podman runs each health check in a transient unit that is named after the container's ID. The check `containers`
  # judges the result.
  def is_health_check: length > 64 and test("^[0-9a-f]{64}(-startup)?(-[0-9a-f]+)?[.](service|timer)$");
  # JSON since systemd 249; before, a table whose last columns are UNIT and ACTIVATES.
  def timers: if .[0] | startswith("[") then join("\n") | fromjson | .[]
    else .[] | words | {unit: .[-2], activates: .[-1]} | select(.unit // "" | endswith(".timer")) end;
  [.units.value | list[] | select(.active == "active") | .unit] as $active
  | {timers: [.timers.value | select(.) | timers | select(all(.unit, .activates; is_health_check) | not)
       | {unit, activates: (.activates | if IN(null, "") then "-" else . end), on: (.unit | IN($active[])),
          ran: (.last | if type == "number" and . > 0 then . / 1e6 | floor else null end)}],
     off: ([select(.units.status == "ran") | $params.timers | list[] | full] - $active)}
rules:
  - when: .timers == []
    state: unknown
    say: '"systemctl lists no timers"'
items: |
  [(.off[] | {name: .} + crit("not active")), ([.timers[] | select(.on)][:200][] | {name: .unit, ran} + ok("active"))]
ok: '"\(.timers | length | count_text("timer"; "timers")) as in the reference"'
columns:
  - {name: ran, unit: time, position: 30, help: when the timer last started its service}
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

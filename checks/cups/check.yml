title: Printers
about: >
  Whether the CUPS scheduler is running, and printers that are disabled, reject jobs or have jobs waiting.
system: CUPS
list: 5
applies: {tags: [cups]}
every: 5m
params:
  cups_printers: {type: list, help: printers that must exist}
  cups_ignore: {type: list, help: printers that may be off}
  cups_job_hours: {type: number, unit: hours, default: 2, help: how long a job may wait}
commands:
  lpstat:
    argv: [/usr/bin/lpstat, -t]
    exits: [0, 1]
    read: lines
facts: |
  # A reason is on a line of its own that starts with a tab: join it to the line before.
  (.lpstat.value | join("\n") | split("\n\t") | join("\t") | lines) as $lines
  | def reason: split("\t")[1] // "" | rtrimstr(".");
  # For an enabled printer, the reason is its progress or why it does not print.
  def is_complaint: ascii_downcase as $text | any("not exist", "unavailable", "become available", "offline", "jam",
    "empty", "out of", "failed", "unable", "error", "stopped", "refused", "not respond", "timed out";
    . as $word | $text | contains($word));
  {stopped: ($lines | holds("scheduler is not running")),
   printers: [$lines[] | select(startswith("printer ")) | words[1] as $name
     | ([$lines[] | select(startswith("\($name) not accepting requests "))] | first) as $rejects
     | {name: $name, rejects: ($rejects != null), disabled: contains(" disabled since "),
        reason: ([$rejects // empty, .] | map(reason) | map(select(. != "")) | first)}
     | .complains = (.reason // "" | is_complaint)],
   # "laser-1  root  1024  Sun Nov 22 06:31:02 2026"
   jobs: [$lines[] | words | select(.[2] | num) | {name: .[0], since: (.[3:8] | join(" ") | ctime)}],
   limit: ($params.cups_job_hours * 3600)}
  | .missing = ($params.cups_printers | list) - [.printers[].name]
rules:
  - when: .stopped
    state: crit
    say: '"the CUPS scheduler is not running"'
  - when: .printers == [] and (.stopped | not)
    state: unknown
    say: '"no printers are set up"'
  - when: .printers != [] and .missing != []
    state: warn
    say: '"missing printers: \(.missing | join(", "))"'
items: |
  .limit as $limit
  | [.printers[] | {name} + if .name | one_of($params.cups_ignore) then ok("may be off")
     elif .disabled and .rejects then warn("disabled, rejects jobs\(.reason | after_colon)")
     elif .disabled then warn("disabled, jobs are waiting\(.reason | after_colon)")
     elif .rejects then warn("rejects jobs\(.reason | after_colon)")
     elif .complains then warn(.reason)
     else ok("ready") end]
  + [.jobs[] | select($now - .since > $limit) | {name: "job \(.name)"} + warn("waiting since \(.since | todate)")]
ok: '"\(.printers | length | count_text("printer"; "printers")) ready"'
metrics:
  - {name: printers, unit: count, value: .printers | length}
  - {name: jobs, unit: count, value: .jobs | length}
valid_until: '.limit as $limit | [.jobs[].since + $limit + 1] | next_time($now; 86400)'
detect: {paths: [/usr/sbin/cupsd], units: [cups.service, cups.socket]}

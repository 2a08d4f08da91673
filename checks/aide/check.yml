title: AIDE file integrity
about: >
  Files that were added, removed or changed since the AIDE database was written, as the log of the last daily run
  reports them.
system: AIDE
list: 4
applies: {tags: [aide]}
every: 6h
params:
  aide_log: {type: text, default: /var/log/aide/aide.log, help: the log of the daily run}
  aide_days: {type: number, unit: days, default: 2, help: how old the last run may be}
  aide_configs: {type: list,
    help: "configuration files to check each time, for hosts without a daily run; keep them small"}
  aide_user: {type: text, default: nobody, help: the account that reads the log}
  aide_group: {type: text, default: adm, help: the group with which the log is read}
commands:
  log:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{aide_user}:{aide_group}",
      /usr/bin/cat, "{aide_log}"]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
    cap: 4M
  check:
    argv: [/usr/bin/aide, --check, "--config={each}"]
    each: aide_configs
    sudo: true
    exits: [0, 1, 2, 3, 4, 5, 6, 7]
    timeout: 600s
    cap: 4M
    read: lines
facts: |
  # A line such as "f++++++++++++++++++: /etc/new" or "f = p..     .      : /etc/fstab".
  def entry: select(.[1:2] | one_of(["+", "-", " ", "=", "<", ">", "!"])) | split(": /") | select(.[1])
    | {path: ("/" + (.[1:] | join(": /"))), how: (.[0] | if contains("+++") then "added"
       elif contains("---") then "removed" else "changed" end)};
  # The log may contain several runs; the last one counts.
  def report: join("\n") | split("Start timestamp: ") | last | lines | (.[:20] | map(trim)) as $head
    | {at: (.[0] | words | "\(.[0])T\(.[1])\(.[2])" | epoch),
       clean: ($head | map(select(contains("differences between")) | contains("NO differences")) | first),
       total: ($head | field("Total number of entries") // field("Number of entries") | num),
       added: ($head | field("Added entries") | num), removed: ($head | field("Removed entries") | num),
       changed: ($head | field("Changed entries") | num), entries: map(entry)};
  def reports: [.value | select((. // []) != []) | report];
  (.log | reports) as $log
  | {log_at: $log[0].at, reports: ($log + [.check.each[]? | reports[]]),
     denied: (.log.stderr // "" | contains("Permission denied") or startswith("setpriv:")),
     asked: (.check.status != "absent"), days: $params.aide_days}
rules:
  - when: .denied and (.asked | not)
    state: unknown
    say: '"cannot read the log: check the params aide_user and aide_group"'
  - when: .reports == [] and (.asked or .denied | not)
    state: unknown
    say: '"there is no AIDE report: check the daily run, or set the param aide_log"'
  - when: any(.reports[]; .clean == null)
    state: unknown
    say: '"the AIDE report has no result"'
  - when: .log_at != null and $now - .log_at > .days * 86400
    state: warn
    say: '"the last run was more than \(.days) days ago: check the daily run"'
  - when: any(.reports[]; .clean == false)
    state: warn
    say: >
      [.reports[] | select(.clean == false)
       | "\(.added // "?") added, \(.removed // "?") removed, \(.changed // "?") changed"] | join("; ")
items: '[.reports[].entries[] | {name: .path, state: "warn", in_summary: true, text: .how}] | first_items(50)'
ok: '"no differences in \([.reports[].total] | add | count_text("entry"; "entries"))"'
metrics:
  - {name: added, unit: count, value: '.reports[0] | if .clean then 0 else .added end'}
  - {name: removed, unit: count, value: '.reports[0] | if .clean then 0 else .removed end'}
  - {name: changed, unit: count, value: '.reports[0] | if .clean then 0 else .changed end'}
valid_until: '[.log_at + .days * 86400 + 1 | select(. > $now)] | min // ($now + 86400)'
detect: {paths: [/usr/bin/aide]}

title: ClamAV
about: >
  How old the virus signatures are, and which infected files ClamAV found.
system: ClamAV
list: 4
applies: {tags: [clamav]}
every: 1h
params:
  clamav_log: {type: text, default: /var/log/clamav/clamav.log, help: the log of clamd}
  clamav_days: {type: number, unit: days, default: 7, help: how long a finding in the log counts}
  clamav_paths: {type: list, help: "paths to scan each time, if neither clamd nor a timer scans them"}
  clamav_warn_days: {type: number, unit: days, default: 3, help: warn when the signatures are this old}
  clamav_crit_days: {type: number, unit: days, default: 7, help: critical when the signatures are this old}
  clamav_user: {type: text, default: clamav, help: the account that reads the log}
  clamav_group: {type: text, default: clamav, help: the group with which the log is read}
commands:
  version:
    argv: [/usr/bin/clamscan, --version]
    read: lines
  log:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{clamav_user}:{clamav_group}",
      /usr/bin/tail, -n, "2000", "{clamav_log}"]
    sudo: true
    optional: true
    read: {type: lines, empty: true}
    cap: 1M
  scan:
    argv: [/usr/bin/clamscan, -ri, "{each}"]
    each: clamav_paths
    sudo: true
    exits: [0, 1, 2]
    timeout: 300s
    read: lines
facts: |
  # A line such as "/srv/x.exe: Win.Test.EICAR_HDB-1 FOUND".
  def found: rtrimstr(" FOUND") | split(": ") | {name: (.[:-1] | join(": ")), virus: .[-1]};
  # "ClamAV 1.4.3/28187/Sun Nov 22 00:06:40 2026", or only "ClamAV 1.4.3" without signatures.
  (.version.value | map_unless_null(split("/")) | first) as $version
  | {version: $version[0], database: ($version[1] | num), signed: ($version[2] | ctime),
     log: (.log.value | map_unless_null(select(endswith(" FOUND"))
       | {at: (.[:24] | ctime)} + (split(" -> ") | last | found))),
     denied: (.log.stderr // "" | contains("Permission denied") or startswith("setpriv:")),
     scans: [.scan.each[]? | select(.status == "ran") | .value as $lines
       | {name, viruses: ($lines | field("Known viruses") | num), files: ($lines | field("Scanned files") | num),
          errors: ($lines | field("Total errors") | num), found: [$lines[] | select(endswith(" FOUND")) | found],
          said: ([.stderr | lines[] | select(contains("ERROR") or contains("WARNING"))] | first)}],
     warn: $params.clamav_warn_days, crit: $params.clamav_crit_days, log_days: $params.clamav_days}
rules:
  - when: .version != null and .signed == null and (any(.scans[]; .viruses > 0) | not)
    state: crit
    say: '"there are no virus signatures: check freshclam"'
  - when: .version != null and .signed == null and any(.scans[]; .viruses > 0)
    state: warn
    say: '"there are only your own virus signatures: check freshclam"'
  - when: .signed != null and $now - .signed > .crit * 86400
    state: crit
    say: '"the virus signatures are more than \(.crit) days old: check freshclam"'
  - when: .signed != null and $now - .signed > .warn * 86400 and $now - .signed <= .crit * 86400
    state: warn
    say: '"the virus signatures are more than \(.warn) days old: check freshclam"'
  - when: .denied
    state: unknown
    say: '"cannot read the log: check the params clamav_user and clamav_group"'
items: |
  .log_days as $days
  | [.scans[] | if .found != [] then .found[] | {name} + crit(.virus)
     else {name} + if .viruses == 0 then unknown("scanned without signatures")
       elif .files == null then unknown("the scan printed no summary")
       elif .errors > 0 or .files == 0 and .said then
         unknown("some files could not be read: \(.said // "\(.errors) errors")")
       else ok("nothing found") end end]
  + ([.log[]? | select(.at == null or $now - .at <= $days * 86400) | {name} + crit(.virus)] | unique)
ok: >
  ["signatures \(.database) are up to date",
   (if .scans == [] then null else "nothing found in \([.scans[].name] | join(", "))" end),
   (if .log == null then null else "no findings in the log" end)] | join_nonempty(", ")
metrics:
  - {name: signature_age, unit: seconds, value: $now - .signed}
  - {name: database, unit: count, value: .database}
  - {name: scanned, unit: count, value: .scans | by_name(.files)}
valid_until: >
  [(.signed | values) + (.warn, .crit) * 86400 + 1, .log[]?.at + .log_days * 86400 + 1 | select(. > $now)]
  | min // ($now + 3600)
detect: {paths: [/usr/bin/clamscan]}

title: Failed SSH logins
about: >
  Failed SSH logins, from the journal or the last 2000 lines of the log file. If an address fails five times and then
  gets in with a password, the finding is critical.
system: OpenSSH
list: 1
roles: [independent]
applies: {tags: [linux]}
every: 30m
params:
  ssh_failures_hours: {type: integer, unit: hours, default: 24, help: how far to look back}
  ssh_failures_warn: {type: integer, unit: count, default: 10, help: the limit of failures for a warning}
  ssh_failures_crit: {type: integer, unit: count, default: 0,
    help: the limit of failures for a critical finding; 0 means never}
  ssh_own: {type: list, help: "addresses to ignore, such as a monitoring probe"}
# Any account can log under the tag sshd, but not as root.
commands:
  failed:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{ssh_failures_hours}h",
      -n, "1000", -g, Failed., -t, sshd, -t, sshd-session, -t, sshd-auth, _UID=0]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  preauth:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{ssh_failures_hours}h",
      -n, "1000", -g, preauth, -t, sshd, -t, sshd-session, -t, sshd-auth, _UID=0]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  accepted:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{ssh_failures_hours}h",
      -n, "200", -g, Accepted.password, -t, sshd, -t, sshd-session, -t, sshd-auth, _UID=0]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  keyboard:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{ssh_failures_hours}h",
      -n, "200", -g, Accepted.keyboard, -t, sshd, -t, sshd-session, -t, sshd-auth, _UID=0]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  alive:
    # Only a line of systemd: the last line of all could be that of a unit which the boundary bars.
    argv: [/usr/bin/journalctl, -q, --no-pager, -o, short-iso-precise, -n, "1", _PID=1]
    sudo: true
    present: /usr/bin/journalctl
    optional: true
    read: {type: log, empty: true}
  authlog:
    argv: [/usr/bin/tail, -n, "2000", /var/log/auth.log]
    sudo: true
    present: /var/log/auth.log
    cap: 1M
    read: {type: log, empty: true}
  secure:
    argv: [/usr/bin/tail, -n, "2000", /var/log/secure]
    sudo: true
    present: /var/log/secure
    cap: 1M
    read: {type: log, empty: true}
  messages:
    argv: [/usr/bin/tail, -n, "2000", /var/log/messages]
    sudo: true
    present: /etc/alpine-release
    cap: 1M
    read: {type: log, empty: true}
facts: |
  # "try": a connection that failed without a password.
  def kind: if startswith("Accepted ") then "login"
    elif startswith("Failed ") and (startswith("Failed publickey") | not) then "password"
    elif any(contains("nvalid user ", " authenticating user ", " not allowed because ", "attempts exceeded",
                      "authentication failure;", "error: PAM: "); .) then "try"
    elif endswith("[preauth]") and any(startswith("Connection ", "Disconnect"); .) then "scan"
    elif any(startswith("Unable to negotiate", "banner exchange", "Did not receive", "Bad protocol"); .) then "scan"
    else null end;
  # The address comes before the last "port": an attacker can put anything into the user name.
  def address: (if contains(" port ") then split(" port ")[-2] | words | last
    elif contains("rhost=") then split("rhost=")[1] | words[0]
    elif contains(" from ") then split(" from ") | last | words[0] else null end) // "?";
  # One failure for each wrong password, or one for a connection that failed without any.
  def failures: group_by(.pid)[] | [.[] | select(.kind == "password")] as $passwords
    | if $passwords != [] or any(.[]; .kind == "login") then $passwords[]
      else [.[] | select(.kind == "try")] | last | select(.) end;
  $params.ssh_failures_hours as $hours | ($now - $hours * 3600) as $since
  | [.failed, .preauth, .accepted, .keyboard | .value | list[]] as $journal
  | ($journal != [] or any(.alive.value | list[]; .at > $since)) as $has_journal
  | (if $has_journal then $journal else [.authlog, .secure, .messages | .value | list[]] end) as $lines
  | [$lines[] | select((.tag // "" | startswith("sshd")) and .at > $since)
     | {at, pid, times: (.times // 1), text, kind: (.text | kind), from: (.text | address)}
     | select(.from | IN($params.ssh_own | list[]) | not)] as $events
  | [$events | failures] as $failures
  | ($failures | group_by(.from) | map({from: .[0].from, count: (map(.times) | add)})
     | sort_by([-.count, .from])) as $from
  | {hours: $hours, from: $from, failures: ($from | map(.count) | add // 0),
     scans: ([$events[] | select(.kind == "scan")] | length),
     guessed: ([$events[] | select(.kind == "login" and (.text | startswith("Accepted publickey") | not))
       | select(.from | IN($from[] | select(.count >= 5) | .from))
       | . as $login | select([$failures[] | select(.from == $login.from and .at <= $login.at)] | length >= 5)
       | {from, user: (.text | split(" for ")[1] | words[0])}] | unique),
     full: (if $has_journal
       then any(.failed, .preauth; .value | length >= 1000) or any(.accepted, .keyboard; .value | length >= 200)
       else any(.authlog, .secure, .messages | .value | list; length >= 2000 and (map(.at | values)[0] > $since)) end),
     newest: ([(.alive.value | list[]), $lines[] | .at] | max), lines: ($lines | length),
     broken: ([.failed, .preauth, .accepted, .keyboard | select(.status == "ran" and .exit == 1) | .stderr | lines[]]
       | first)}
  | .dead = (.newest == null or .newest <= $since)
  | .warn = $params.ssh_failures_warn
  | .crit = $params.ssh_failures_crit
rules:
  - when: .broken != null
    state: unknown
    say: '"cannot search the journal: \(.broken)"'
  - when: .dead and .lines == 0
    state: unknown
    say: >
      "no log entries from the last \(.hours) hours: nothing is logged, or opsdeck-check may not read the log"
  # A limit as high as that of the lines says that this host is flooded all day.
  - when: .full and .failures < .warn and .warn < 1000
    state: unknown
    say: '"too many log lines to read all \(.hours) hours: see what floods the log, or lower ssh_failures_hours"'
  - when: .dead and .lines > 0
    state: warn
    say: '"nothing has been logged since \(.newest | todate | .[:10])"'
  - when: .guessed != []
    state: crit
    say: '"password probably guessed: \([.guessed[] | "\(.user) from \(.from)"] | join(", "))"'
  - when: .crit > 0 and .failures >= .crit
    state: crit
    say: '"\(.failures) failed SSH logins in \(.hours) hours"'
  - when: .failures >= .warn and (.crit == 0 or .failures < .crit)
    state: warn
    say: >
      "\(if .full then "more than " else "" end)\(.failures) failed SSH logins in \(.hours) hours, "
      + "most from \(.from[0].from)"
items: |
  (if .failures >= .warn then "warn" else "ok" end) as $state
  | [.from[] | {name: .from, state: $state, in_summary: true,
                     text: (.count | count_text("failed login"; "failed logins"))}] | first_items(10)
ok: >
  "\(if .failures == 0 then "no" else .failures end | count_text("failed login"; "failed logins")) in \(.hours) hours"
metrics:
  - {name: failures, unit: count, value: .failures}
  - {name: scans, unit: count, value: .scans}
  - {name: addresses, unit: count, value: .from | length}
valid_until: $now + 3600
detect: {paths: [/usr/sbin/sshd]}

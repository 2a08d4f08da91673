title: Failed sudo and su
about: >
  Failed attempts to use sudo, su or doas, from the journal or the last 2000 lines of the log file: wrong passwords,
  users without sudo rights, and commands that are not allowed. sudo-rs does not log the latter.
  Up to three runs of sudo with a wrong password but no failure count as typos.
system: sudo
list: 1
roles: [independent]
applies: {tags: [linux]}
every: 1h
view: sudo
params:
  sudo_failures_hours: {type: integer, unit: hours, default: 24, help: how far to look back}
  sudo_failures_crit: {type: integer, unit: count, default: 10, help: critical from this many failures}
# sudo and su log under the caller's _UID, and _EXE is missing once they have ended, so neither can rule out a forgery.
# Without -a, an invalid byte hides a message. Without -g, entries that have no message use up the limit unseen.
commands:
  denied:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{sudo_failures_hours}h",
      -n, "1000", -g, ".", -p, warning, -t, sudo]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  pam:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{sudo_failures_hours}h",
      -n, "1000", -g, authentication.failure, -t, sudo, -t, sudo-rs, -t, sudoedit, -t, sudoedit-rs]
    sudo: true
    present: /usr/bin/journalctl
    exits: [0, 1]
    cap: 1M
    read: {type: log, empty: true}
  # su takes its tag from the name by which it was called.
  su:
    argv: [/usr/bin/journalctl, -aq, --no-pager, -o, short-iso-precise, "--since=-{sudo_failures_hours}h",
      -n, "1000", -g, "FAILED SU|login failures|command not permitted|failed auth|authentication failure;",
      SYSLOG_IDENTIFIER=su, SYSLOG_IDENTIFIER=su-l, SYSLOG_IDENTIFIER=doas, +, _EXE=/usr/bin/su]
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
    cap: 2M
    read: {type: log, empty: true}
  secure:
    argv: [/usr/bin/tail, -n, "2000", /var/log/secure]
    sudo: true
    present: /var/log/secure
    cap: 2M
    read: {type: log, empty: true}
  # sudo-rs may be installed under the name sudo.
  sudo_rs:
    argv: [/usr/bin/grep, -ls, sudo-rs, /usr/local/bin/sudo, /usr/bin/sudo]
    exits: [0, 1, 2]
    optional: true
    read: {type: lines, empty: true}
facts: |
  # USER : REASON ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id
  def sudo_failure: (contains(" TTY=") and (contains(" TTY=unknown") | not)) as $tty
    | split(" ; ")[0] | {user: (split(" : ")[0] | trim), $tty, why: (
    if contains(" incorrect password attempt") then "wrong password"
    elif contains("user NOT in sudoers") then "not in sudoers"
    elif contains("command not allowed") then "command not allowed"
    elif contains("user NOT authorized on host") then "not authorized on this host"
    elif contains("a password is required") then "no password given"
    elif contains("account validation failure") or contains("PAM account management error") then "account refused"
    elif contains("you must have a tty") then "no terminal" else empty end)};
  def failure: . as {$tag, $matched} | .text
    | if ($tag == "su" or $tag == "su-l") and contains("FAILED SU ") then
        {user: (split(") ")[1] | words[0]), why: "failed su"}
      elif startswith("pam_faillock(") and contains("Consecutive login failures for user ") then
        {user: (split(" for user ")[1] | words[0]), why: "locked by PAM"}
      elif startswith("pam_") and contains("authentication failure;") then
        {user: (split("ruser=")[1] // "" | split(" ")[0]), why: "wrong password", pam: true}
      elif $tag == "sudo" then sudo_failure
      elif startswith("command not permitted for ") or startswith("failed auth for ") then
        {user: (split(" for ")[1] | words[0] | rtrimstr(":")), why: "refused by doas"}
      # The name by which su is called can garble its line, but journalctl has found a failure in it.
      elif $matched then {user: "?", why: "failed su"}
      else empty end;
  # PAM logs a wrong password at once, but sudo and su log the outcome only if they are not killed first. So PAM's line
  # counts unless a failure follows it. Log files have no PID in these lines, so they are paired by user there.
  def outcomes($by_pid): group_by(if $by_pid then .pid else .user end)[] | sort_by([.at, (.pam | not)])
    | (.[] | select(.pam | not)),
      (reduce .[] as $event ([];
         if $event.pam then . + [$event]
         elif $by_pid then [] elif .[-1].at > $event.at - 300 then .[:-1] else . end) | .[]);
  # `sudo -n` of opsdeck's own logins, without a terminal, for a command that has no sudoers line. The check that needs
  # it says so. With `!authenticate` sudo words it differently.
  def is_probe: (.tty | not) and (.why | IN("no password given", "command not allowed"))
    and (.user | one_of($params.opsdeck_logins));
  $params.sudo_failures_hours as $hours | ($now - $hours * 3600) as $since
  | [(.denied, .pam | .value | list[]), (.su.value | list[] | . + {tag: "su", matched: true})] as $journal
  | ($journal != [] or any(.alive.value | list[]; .at > $since)) as $has_journal
  | (if $has_journal then $journal else [.authlog, .secure | .value | list[]] end) as $lines
  | ([$lines[] | .tag |= (if . == "sudoedit" then "sudo" elif . == "sudoedit-rs" then "sudo-rs" else . end)
      | select((.tag | IN("sudo", "sudo-rs", "su", "su-l", "doas")) and .at > $since)
      | {at, pid, tag, times: (.times // 1)} + failure | select(is_probe | not)] | [outcomes($has_journal)]) as $all
  # Any account can forge the line of a success, so only their number tells typos from guesses.
  # sudo-rs logs no failure itself, so there each of PAM's lines counts.
  | (.sudo_rs.value | list == []) as $original
  | ([$all | group_by(.user)[] | select($original and all(.pam and .tag == "sudo")) | .[]]
     | if (map(.times) | add) <= 3 then . else [] end) as $typos
  | ($all - $typos) as $failures
  | {hours: $hours, typos: ($typos | map(.times) | add // 0), failures: ($failures | map(.times) | add // 0),
     by: ($failures | group_by(.user)
       | map({user: .[0].user, count: (map(.times) | add), why: (map(.why) | unique | join(", "))})),
     full: (if $has_journal then any(.denied, .pam, .su; .value | length >= 1000)
       else any(.authlog, .secure | .value | list; length >= 2000 and (map(.at | values)[0] > $since)) end),
     newest: ([(.alive.value | list[]), $lines[] | .at] | max), lines: ($lines | length),
     broken: ([.denied, .pam, .su | select(.status == "ran" and .exit == 1) | .stderr | lines[]] | first)}
  | .dead = (.newest == null or .newest <= $since)
  | .crit = $params.sudo_failures_crit
rules:
  - when: .broken != null
    state: unknown
    say: '"cannot search the journal: \(.broken)"'
  - when: .dead and .lines == 0
    state: unknown
    say: >
      "no log entries from the last \(.hours) hours: nothing is logged, or opsdeck-check may not read the log"
  - when: .full and .failures == 0
    state: unknown
    say: '"too many log lines to read all \(.hours) hours: see what floods the log, or lower sudo_failures_hours"'
  - when: .dead and .lines > 0
    state: warn
    say: '"nothing has been logged since \(.newest | todate | .[:10])"'
  - when: .failures >= .crit
    state: crit
    say: >
      "\(.failures) failed attempts to use sudo or su in \(.hours) hours: \([.by[].user] | join(", "))"
  - when: .failures > 0 and .failures < .crit
    state: warn
    say: >
      "\(.failures | count_text("failed attempt"; "failed attempts")) to use sudo or su in \(.hours) hours: "
      + ([.by[] | "\(.user) (\(.why))"] | join(", "))
items: |
  (if .failures >= .crit then "crit" else "warn" end) as $state
  | [.by[] | {name: .user, state: $state, in_summary: true, text: "\(.why), \(.count | count_text("time"; "times"))"}]
  | first_items(20)
ok: >
  "no failed attempts to use sudo or su in \(.hours) hours"
  + if .typos > 0 then ", apart from \(.typos | count_text("possible typo"; "possible typos"))" else "" end
metrics:
  - {name: failures, unit: count, value: .failures}
valid_until: $now + 3600
detect: {paths: [/usr/bin/sudo, /usr/bin/doas]}

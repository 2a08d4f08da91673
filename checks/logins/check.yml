title: Logins
about: >
  Who logged in on a terminal and from which address, compared with refs/HOST/logins. A new user or a new address is
  drift; one that is no longer seen is not.
system: Logins
list: 1
applies: {tags: [linux]}
every: 1h
params:
  logins_network: {type: integer, default: 4,
    help: "how many parts of an IPv4 address to compare; with 3, a /24 counts as one address"}
commands:
  last:
    argv: [/usr/bin/last, -w, -i, -n, "300"]
    present: /usr/bin/last
    read: lines
  # Any account can push its login out of the list above, by opening many terminals.
  recent:
    argv: [/usr/bin/last, -w, -i, --since, yesterday]
    present: /usr/bin/last
    optional: true
    cap: 1M
    read: {type: lines, empty: true}
  failed:
    argv: [/usr/bin/lastb, -w, -i, -n, "300"]
    sudo: true
    present: /usr/bin/lastb
    optional: true
    read: {type: lines, empty: true}
  who:
    argv: [/usr/bin/who, -a]
    read: {type: lines, empty: true}
facts: |
  # USER TTY [FROM] WEEKDAY ...
  def place: if IN(null, "0.0.0.0", "::", "-", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun") then "local"
    elif split(".") | length == 4 and $params.logins_network < 4
    then (split(".")[:$params.logins_network] | join(".")) + ".*" else . end;
  # tmux, screen and terminal emulators record each window of a user who is already logged in.
  def is_window: (.[1] // "" | startswith("pts/")) and (.[2] | place
    | . == "local" or startswith("tmux(") or contains(":S.") or (startswith(":") and (startswith("::") | not)));
  # The last line is "wtmp begins ..." or "btmp begins ...".
  def entries: .value | list[] | words | select(.[1] != "begins");
  {no_last: (.last.status == "absent"), who_lines: (.who.value | length), failed: ([.failed | entries] | length),
   places: [.last, .recent | entries | select(IN(.[0]; "reboot", "shutdown", "runlevel") or is_window | not)
     | "\(.[0]) \(.[2] | place)"],
   known: [.reference | list[] | select(.reason == null) | .entry],
   # NAME MARK LINE DATE TIME IDLE PID (FROM). Only logins have a mark.
   users: [.who.value | list[] | words | select(IN(.[1]; "+", "-", "?"))
     | {user: .[0], line: .[2], from: (last | if startswith("(") then .[1:-1] else "here" end)}]}
  | .places |= unique
rules:
  - when: .no_last and .who_lines == 0
    state: unknown
    say: '"last is not installed (on Debian 13: package wtmpdb), and who lists nothing"'
items: '[.users[] | {name: "\(.user) \(.line)", state: "ok", text: "logged in from \(.from)"}]'
ok: >
  "\(.users | length | count_text("user"; "users")) logged in, "
  + if .no_last then "earlier logins unknown: last is not installed" else "no logins from new places" end
metrics:
  - {name: users, unit: count, value: .users | length}
  - {name: failed, unit: count, value: .failed}
baseline:
  type: lines
  from: .places + .known | unique
detect: {paths: [/usr/bin/last, /usr/bin/who]}

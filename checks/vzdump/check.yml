title: vzdump backups
system: Proxmox VE vzdump
list: 1
about: >
  The last backup of each guest on this Proxmox VE node, from vzdump's logs and the archives in the
  dump folder. Params: vzdump_hours (26), how old a backup may be; vzdump_guests, a list of guest
  ids that must have a backup here; vzdump_ignore, a list of guest ids that need none; vzdump_dir
  (/var/lib/vz/dump).
applies: {tags: [vzdump]}
every: 15m
pane: backups
commands:
  log:
    argv: [/usr/bin/grep, -r, -e, Backup, -e, ERROR, -e, TASK, /var/log/vzdump]
    sudo: true
    exits: [0, 1]
    read: {kind: lines, empty: true}
    cap: 2M
    timeout: 20s
  logs:
    argv: [/usr/bin/ls, -ln, --time-style=+%s, /var/log/vzdump]
    sudo: true
    read: {kind: table, header: true, columns: [mode, links, user, group, size, at, name], empty: true}
  dumps:
    argv: [/usr/bin/ls, -ln, --time-style=+%s, "{vzdump_dir|/var/lib/vz/dump}"]
    sudo: true
    optional: true
    read: {kind: table, header: true, columns: [mode, links, user, group, size, at, name], empty: true}
    cap: 1M
look:
  journal:
    argv: [/usr/bin/journalctl, -q, --no-pager, --no-hostname, -o, with-unit, -n, "5000",
      SYSLOG_FACILITY=1, SYSLOG_FACILITY=3, SYSLOG_FACILITY=9] # user, daemon, cron
    sudo: true
    present: /usr/bin/journalctl
    cap: 2M
    pick: [vzdump, pvescheduler]
facts: |
  # "/var/log/vzdump/qemu-101.log:2026-11-22 02:01:44 INFO: Finished Backup of VM 101 (00:01:41)"
  (reduce (.log.value[]? | select(contains(" Backup of VM ")) | split(" Backup of VM ")) as $line ({};
     .[$line[1] | words[0]] = {result: ($line[0] | words[-1]),
                               why: ($line[1] | split(" failed - ")[1:] | join(" failed - "))})) as $last
  | [.logs.value[]? | select(.name | endswith(".log")) | {id: (.name[:-4] | split("-")[-1]), at: (.at | num)}
     | select($last[.id].result != "ERROR:")] as $logs
  | [.dumps.value[]? | select(.name | contains(".vma") or contains(".tar") or endswith(".tgz"))
     | select(.name | endswith(".notes") or endswith(".protected") or endswith(".dat") | not)
     | {id: (.name | split("-")[2]), at: (.at | num), size: (.size | num)}] as $archives
  | {limit: (($params.vzdump_hours // 26) * 3600),
     archives: ($archives | length), bytes: ($archives | map(.size) | add),
     guests: [($last | keys) + ($logs + $archives | map(.id)) | unique[]
       | select(one_of($params.vzdump_ignore | list | map(tostring)) | not) | . as $id
       | {id: $id, at: ([($logs + $archives)[] | select(.id == $id) | .at] | max)} + ($last[$id] // {})]}
  | .missing = ($params.vzdump_guests | list | map(tostring)) - [.guests[].id]
rules:
  - when: .guests == []
    state: unknown
    say: '"no log and no archive from vzdump: does it run on this node?"'
  - when: .missing != []
    state: crit
    say: '"no backup of guest \(.missing | join(", "))"'
items: |
  .limit as $limit
  | [.guests[] | {name: "guest \(.id)"} + if .result == "ERROR:" then crit("failed: \(.why[:160])")
       elif .result == "Starting" and $now - .at <= $limit then ok("being backed up")
       else backup_age(.at; $limit; $now) end]
ok: '"\(.guests | length | count_text("guest"; "guests")) backed up"'
metrics:
  - {name: archives, unit: count, value: 'if .archives > 0 then .archives else null end'}
  - {name: archives_size, unit: bytes, value: .bytes}
  - name: age
    unit: seconds
    value: 'if .missing == [] and all(.guests[]; .at != null) then $now - ([.guests[].at] | min) else null end'
valid_until: '[.limit + 1 + .guests[].at] | next_time($now; 900)'
detect: {paths: [/usr/bin/vzdump]}

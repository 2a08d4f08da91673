title: PBS snapshots
system: Proxmox Backup Server
source: "proxmox-backup 3.2.4: src/api2/admin/datastore.rs, debian/*.install"
list: 1
about: >
  The snapshots in one datastore (and namespace) of a Proxmox Backup Server, as a client sees them: whether the newest
  finished one of each guest or host is late by its own schedule, empty or much smaller than before, and which failed
  verification.
roles: [independent]
applies: {tags: [pbs-client]}
every: 15m
view: backups
params:
  pbs_repository: {type: text, required: true, help: "the datastore, as USER@REALM!TOKEN@HOST:STORE"}
  pbs_password_file: {type: text, required: true,
    help: "a file that opsdeck-check can read, with the secret of a token that has only the role DatastoreAudit"}
  pbs_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  pbs_namespace: {type: text, default: "", help: the namespace in the datastore}
  pbs_groups: {type: list, help: "groups that must exist, such as vm/100"}
  pbs_ignore: {type: list, help: groups that are no longer made}
commands:
  snapshots:
    argv: [/usr/bin/env, "PBS_PASSWORD_FILE={pbs_password_file}", TZ=UTC, /usr/bin/proxmox-backup-client,
      snapshot, list, --repository, "{pbs_repository}", --ns, "{pbs_namespace}", --output-format, json]
    exits: [0, 255]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 60s
logs: journal *backup* pbs* pvescheduler*
facts: |
  # A snapshot has a size once its manifest is written, which is the last step of a backup.
  [.snapshots.value[]? | {group: "\(.["backup-type"])/\(.["backup-id"])", at: .["backup-time"],
     finished: (.size != null), verified: .verification.state,
     # The manifest and the catalogue of an empty directory take some hundred bytes.
     size: (if .size != null and .size < 1024 then 0 else .size end)}
   | select(.group | one_of($params.pbs_ignore) | not)] as $all
  | ($all | map(select(.finished))) as $kept
  | (.snapshots | if .exit == 0 or .status != "ran" then null else .stderr | words | join(" ") | ltrimstr("Error: ") end) as $error
  | {error: $error, snapshots: (if $error or .snapshots.status != "ran" then null else .snapshots.value | length end), kept: ($kept | length),
     # A bare ENOENT means that the namespace does not exist.
     lost: ($error // "" | (test("certificate|fingerprint") | not)
       and test("no such datastore|chunk store|namespace not found|ENOENT|EIO|mounted|maintenance|deleted|[Cc]onnect")),
     failed: [$kept[] | select(.verified == "failed") | "\(.group) of \(.at | todate)"],
     verified: ([$kept[] | select(.verified == "ok")] | length),
     unverified: ([$kept[] | select(.verified == null)] | length),
     series: [$all | group_by(.group)[] | map(select(.finished)) as $done | max_by(.at) as $latest
       | {name: $latest.group, backups: $done, began: (if $done == [] then $latest.at else null end),
          running: (($latest.finished | not) and $now - $latest.at < 86400),
          verified: ($done | max_by(.at).verified == "ok"), damaged: any($done[]; .verified == "failed")}
       | backup_series($previous; $params.pbs_hours; $params.opsdeck_excepted)],
     missing: (($params.pbs_groups | list) - [$all[].group])}
  | backup_facts($previous)
rules:
  - when: .lost
    state: crit
    say: '"cannot find the backups\(.error | after_colon)"'
  - when: .error != null and (.lost | not)
    state: unknown
    say: '"cannot list the snapshots\(.error | after_colon)"'
  - when: .snapshots == 0
    state: crit
    say: '"the datastore has no snapshots in this namespace"'
  - when: .snapshots > 0 and .series == []
    state: unknown
    say: '"all groups are ignored: check pbs_ignore"'
  - when: .snapshots > 0 and .missing != []
    state: crit
    say: '"no snapshot of \(.missing | join(", "))"'
  - when: .failed != []
    state: crit
    say: >
      "verification failed: \(.failed[:3] | join(", "))"
      + if (.failed | length) > 3 then " and \((.failed | length) - 3) more" else "" end
items: |
  # Namespaces keep clusters apart, so the same number in one may mean another guest.
  def guest_id: split("/") as [$type, $vmid]
    | if $params.pbs_namespace == "" and ($type | one_of(["vm", "ct"])) then "guest/\($vmid)" else null end;
  def verdict:
    if .began == null then backup_verdict($now)
    elif $now - .began > .limit then crit("no finished snapshot") + {last: "never"}
    else ok("its first backup is running") + {last: "never"} end;
  [.series[] | .verified as $verified
   | backup_rows(verdict + {verified: (if .damaged then "FAILED" elif .verified then "yes" else null end)}
       | if $verified then .text += ", verified" else . end)]
  + [select(.snapshots > 0) | .missing[] | {name: tostring, last: "never", in_summary: true} + crit("no snapshot")]
  | map(. + {id: (.name | guest_id), by: "pbs", backup: .last, hidden: (.hidden + {kind: {"ct/": "CT", "vm/": "VM"}[.name[:3]]})})
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - {name: verified, position: 50, help: "yes if the newest backup passed verification, FAILED if any failed"}
  - {name: backup, unit: time, view: guests, position: 60, help: when the newest backup of the guest was made}
ok: >
  "\(.kept | count_text("snapshot"; "snapshots")) of \(.series | length
    | count_text("group"; "groups")), \(backup_all_fresh), \(.verified) verified"
metrics:
  - {name: snapshots, unit: count, value: .snapshots}
  - {name: unverified, unit: count, value: .unverified}
  - name: age
    unit: seconds
    value: 'if .missing == [] and all(.series[]; .began == null) then $now - backup_oldest else null end'
valid_until: backup_next_due($now)
detect: {paths: [/usr/bin/proxmox-backup-client]}

title: Proxmox tasks
about: >
  Failed tasks of this node. Only the newest task of each type and object counts, so a backup that failed and then
  succeeded is fine. A backup of several guests counts until the run at the same time of a later day.
  Closed consoles do not count. A command for a guest, such as a snapshot, has shown its error to whoever gave it, so
  it is only a suggestion unless it keeps failing.
system: Proxmox VE
source: "pve-manager 9.2.11: PVE/API2/Tasks.pm"
list: 2
applies: {tags: [proxmox]}
every: 5m
detect: {paths: [/usr/bin/pvesh]}
params:
  proxmox_task_hours: {type: number, unit: hours, default: 26, help: how long a failure counts}
  proxmox_task_ignore: {type: list, help: task types to leave out}
commands:
  tasks:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/tasks, --limit, "300"]
    sudo: true
    read: {type: json, noise: true}
    cap: 1M
    timeout: 40s
facts: |
  # A closed console ends with an error.
  (["vncproxy", "vncshell", "spiceproxy", "spiceshell", "termproxy"] + ($params.proxmox_task_ignore | list)) as $ignored
  | def failed: .status | . != null and . != "OK";
  # A backup of several guests names neither them nor its job. Only the time of day tells the jobs apart.
  def repeats($task): (.starttime - $task.starttime + 120) | . >= 86400 and . % 86400 <= 240;
  # A script repeats its command for longer than a person does.
  def keeps_failing: [.[] | select(failed and $now - .endtime < 8 * 86400) | .endtime] | . != [] and max - min >= 3000;
  def is_guest_command: .type != "vzdump" and (.type | test("^(vz|qm|resize$|move_volume$|pu(sh|ll)_file$)"));
  def decisive: if .[0] | .type == "vzdump" and (.id // "") == "" then . as $runs
      | map(select(failed) | . as $task | select(any($runs[]; repeats($task)) | not)) else . end
    | max_by(.endtime);
  {listed: (.tasks.value | map(select(.type)) | length), limit: ($params.proxmox_task_hours * 3600),
   failed: ([.tasks.value[] | select(failed and (.status | startswith("WARNINGS") | not))] | length),
   last_failures: [.tasks.value | map(select(.endtime)) | group_by([.node, .type, .id])[] | keeps_failing as $again | decisive
     | select(failed and (.type | one_of($ignored) | not))
     | {name: "\(.type) \(.id)", status, ended: .endtime, seen: (is_guest_command and ($again | not))}]}
rules:
  - when: .listed == 0
    state: unknown
    say: '"the API lists no tasks"'
items: |
  .limit as $limit
  | [.last_failures[] | select($now - .ended < $limit)
     | (if .status | startswith("WARNINGS") then "ended with warnings" else "failed: \(.status)" end) as $text
     | {name: (.name | trim)} + if .seen then suggestion($text) else warn($text) end]
ok: '"no scheduled task failed in the last \(.limit | age_text)"'
metrics:
  - {name: failed, unit: count, value: .failed}
valid_until: '[.limit + 1 + .last_failures[].ended] | next_time($now; 21600)'

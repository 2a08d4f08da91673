title: Dumps and archives
system: Linux
list: 1
about: >
  Whether the newest dump or archive of each series in a directory is late by its own schedule, empty, cut short, or much
  smaller than those before. A series is the files whose names differ only in a date or a counter. Each new file is read
  once, to its end, under the declared account.
roles: [independent]
applies: {tags: [dumps]}
every: 1h
view: backups
params:
  dump_dirs:
    type: list
    required: true
    help: the directories that jobs write dumps or archives to
    keys:
      user: {type: text, default: root, help: the account that reads it}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
  backup_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
commands:
  files:
    each: dump_dirs
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}", /usr/local/lib/opsdeck/opsdeck-dumps, "{each}"]
    sudo: true
    exits: [0, 1, 125]
    read: {type: lines, empty: true}
    cap: 1M
    timeout: 60s
logs: journal cron *dump* *backup*
facts: |
  # "complete 1795312800 52311 ./shop-2026-11-22.sql.gz". An empty compressed file has up to 32 bytes.
  def file: split(" ") | select(length > 3) | {verdict: .[0], at: (.[1] | num), size: (.[2] | num), path: (.[3:] | join(" ")[2:])}
    | .problem = if .verdict == "empty" or .size <= 32 then "\(.path) is empty: see why its job fails"
        elif .verdict == "cut" then "\(.path) is cut short or damaged"
        else null end;
  # The size of an incremental archive says nothing. Where the content does not show which archives are incremental, they
  # are the small ones, provided that large ones recur among them and the next of those is not overdue.
  def with_increments: (.name | test("[.](tar|tgz|tbz|txz|tzst)")) as $is_archive
    | .backups |= ((map(.size) | max // 0) as $largest
      | [.[] | select(.size >= $largest / 3).at][-2:] as [$earlier, $full]
      | ($is_archive and (map(select(.at > $earlier and .at < $full)) | length >= 4)) as $alternates
      | map(.partial = (.verdict == "incremental"
          or ($alternates and .size < $largest / 3 and .at < 2 * $full - $earlier + 3 * 86400))));
  # Whether a series is named after an occasion, and has no daily or weekly history.
  def is_occasional: (.seen | backup_gaps | map(select(. > 20 and . < 8 * 24)) | length < 2)
    and (.name | test("(?<![a-z])(before|manual|(pre)?(upgrade|update|migration)|old|final|copy)(?![a-z])"; "i"));
  def known_series($directory): $previous | .series[]?, .unlisted[]? | select(.repository == $directory);
  # Add what is known of the newest files of a group. `unread_since` is when they all began to wait.
  def with_progress($old): (.backups | sort_by(.at)) as $files
    | .backups = ($files | map(select(.verdict != "writing")))
    | .running = ($files[-1].verdict == "writing") | .verdict = (.backups[-1].verdict // $old.verdict)
    | if .backups[-1].verdict == "waiting" then .backups[-1].problem = (.backups[-1].problem // $old.problem) else . end
    | if .verdict == "waiting" or .backups == [] then .unread_since = ($old.unread_since // $now) else . end;
  def directory: . as $directory | [known_series(.name)] as $known | (.exit == 0 and .value[-1] == "end") as $listed
    # A directory within this one may be declared too, for another account.
    | [$params.dump_dirs[] | (objects | .name), strings | . + "/" | select(startswith($directory.name + "/"))
       | ltrimstr($directory.name + "/") | select(. != "")] as $inner
    | ([select($listed) | .value[] | file | select(.verdict != "skipped") | select(any(.path | startswith($inner[]); .) | not)]
       | backup_named(backup_unrotated) | backup_groups($previous)) as $groups
    # A job that deletes by age ends by deleting all dumps of a series that has stopped. That must not end the alarm.
    | [select($groups != []) | $known[] | select((.seen | length) >= 3 and (.occasional | not))
       | select(.name | one_of([$groups[] | .name, .backups[0].formerly]) | not)
       | {name, backups: [], gone: true}] as $gone
    | {name, listed: $listed,
       skipped: [.value[]? | select(startswith("skipped ")) | (file.path + "/") as $path
         | select(any($inner[]; . as $declared | startswith($path) or ($path | startswith($declared))) | not)
         | "\($directory.name | rtrimstr("/"))/\($path[:-1])"],
       series: [($groups[] | .name as $name | with_progress($known | map(select(.name == $name))[0]) | with_increments), $gone[]
         | backup_in($directory; []) | .row = "\(.repository | rtrimstr("/"))/\(.name)"
         | backup_series($previous; $params.backup_hours; $params.opsdeck_excepted)
         | select(.gone and .retired | not)],
       problem: (
         if .exit == 1 then crit("the directory is missing: is its disk mounted?")
         elif $listed | not then unknown(.stderr | lines[0] // "its files were not listed")
         elif $groups == [] then crit("the directory has no dumps or archives") + {last: "never"}
         else null end)}
    # Beside regular series, a single file that has never been replaced may have been made by hand.
    | if any(.series[]; (.seen | length) > 1) then .series[] |= . + {single: ((.seen | length) == 1)} else . end
    | if all(.series[]; is_occasional) then . else .series |= map(if is_occasional then .occasional = true else . end) end;
  [.files.each[]? | select(.status == "ran") | directory] as $directories
  | {directories: ($directories | map({name, problem, skipped})), series: [$directories[].series[]]}
  | backup_facts($previous)
  | .oldest = if any(.directories[]; .problem) then null else .series |= map(select(.single or .occasional | not)) | backup_oldest end
items: |
  def extent: {complete: "complete", incremental: "complete, incremental",
    waiting: "not read to its end yet", opaque: "its end cannot be checked",
    denied: "not read: the account has no access", unsafe: "not read: another account can change it"}[.verdict // ""];
  def verdict: backup_verdict($now) as $judged
    | if .gone then crit("all files of the series are gone")
      elif .single and .problem == null and $now - .newest > .limit then
        "a single file from \(.newest | todate[:10]): if a job should replace it, that job has stopped" as $text
        | if .occasional or (.name | contains("*")) then suggestion($text) else warn($text) end
      elif .occasional and .newest and .problem == null and $now - .newest > .limit then
        suggestion("probably made by hand, last on \(.newest | todate[:10])")
      elif .newest and $judged.state != "ok" then $judged
      elif $now - (.unread_since // $now) > 86400 then warn("for a day, its newest file was being written or could not be read")
      elif .newest == null then ok("is being written")
      elif .verdict | one_of(["denied", "unsafe"]) then suggestion("\($judged.text); \(extent)")
      else ok([$judged.text, extent] | join_nonempty("; "))
        + {verified: (if .verdict | one_of(["complete", "incremental"]) then "yes" else null end)} end;
  [(.directories[] | {name} + (.problem | values)), (.series[] | backup_rows(verdict)),
   ({name: .directories[].skipped[]?} + warn("not checked, since another account controls it: enrol the host to declare it"))
   | .by = "dump"]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - {name: verified, position: 50, help: "yes if the newest backup passed verification, FAILED if any failed"}
ok: >
  "\(.series | length) series, \([.series[] | select(.verdict == "complete" or .verdict == "incremental")] | length) checked to the end"
metrics:
  - {name: age, unit: seconds, value: $now - .oldest}
valid_until: backup_next_due($now)
detect: {script: detect.sh}

title: Drills
system: Docker Compose with restic or BorgBackup, Proxmox VE
list: 1
about: >
  Whether each Compose project comes back from its backups. Once a month, the host restores a copy, starts it without any
  network, and removes it again. The check compares the copy's files, tables and front pages with the live ones. A major update
  that waits is then rehearsed on the copy. On a Proxmox node, each running guest is drilled, and its files and services are compared.
  No enrolment turns this check on by itself.
roles: [independent]
applies: {tags: [drills]}
every: 5m
fail_after: 1
view: backups
params:
  drill_gb: {type: number, unit: count, default: 20, help: how many gigabytes of disk a drill may take}
  drill_minutes: {type: number, unit: minutes, default: 60, help: how long a drill may take}
  drill_without: {type: list, default: [], help: "the volumes and mounted paths that a drill leaves empty, such as a media library, and the tables that it does not compare; also a guest's number, or its disks, paths and services"}
commands:
  projects:
    argv: [/usr/local/lib/opsdeck/opsdeck-drill, report, "{drill_gb}", "{drill_minutes}", "{drill_without}"]
    sudo: true
    input: [major-updates]
    read: {type: json-lines, empty: true}
    cap: 2M
    timeout: 50s
  start:
    argv: [/usr/local/lib/opsdeck/opsdeck-drill, start, "{drill_gb}", "{drill_minutes}", "{drill_without}"]
    sudo: true
    input: [major-updates]
    in_window: true
    optional: true
    read: {type: lines, empty: true}
    timeout: 50s
facts: |
  # Each function takes a project, whose facts are explained in src/host/drill/.
  def having($type): .facts[]? | select(.type == $type)
    | reduce ("at", "since", "newest", "files", "lacking", "missing", "needed", "allowed", "seconds", "tables", "found", "filled", "emptied")
        as $key (.; .[$key] = (.[$key] | num // .));
  def few: (.[:3] | join(", ")) + if length > 3 then " and \(length - 3) more" else "" end;
  def base_name: split("/")[-1];
  def see_log: "see \(.log)";

  # Each observation is {failed}, {untestable}, {note}, {symptom} or {limit}. A symptom is a copy that does not work,
  # which need not be the backup's fault. A limit explains any failure.

  def in_obstacles: see_log as $log | [having("unread").by][0] as $unread | having("obstacle") | select(.why != "absent")
    | "it needs \(.needed // 0 | bytes_text)" as $needs | "add \(.name) to drill_without" as $omit
    | if .why == "unrestorable" then {failed: "\(.name) cannot be restored from \(.by): \($log)"}
      else {untestable: ({
        "no-backup": (if $unread then "\($unread) cannot be read" else "no declared restic or borg repository has a backup of this host" end),
        "left-out": "its data belongs to a service that needs the host",
        stopped: "it was not running",
        size: "\($needs) of disk: raise drill_gb, or \($omit)",
        space: "\($needs) of disk, but half of the free space in /var/lib is \(.allowed // 0 | bytes_text): make room, or \($omit)",
        memory: "\($needs) of memory, but half of what is available is \(.allowed // 0 | bytes_text)",
        full: "its data has outgrown the drill's disk",
        layers: "the copy was filling Docker's own disk",
        pull: "\(.name) cannot be pulled: \($log)",
        unchanged: "the update is for a service that needs the host",
        busy: "\(.by) was in use",
        login: "the database server of \(.name) does not show its tables to the login in its container's variables",
        program: "the host lacks the program \(.program): install it",
        disk: "the host cannot mount a loop device with ext4: \($log)",
        firewall: "the firewall rules that isolate the copy could not be added, or were removed: \($log)",
        links: "a safe restore needs Linux 5.10 and util-linux 2.37"}[.why] // "it has ended early: \($log)")} end;

  def in_ending: see_log as $log | (having("done") | (select(.out_of_memory) | {limit: "the copy ran out of memory"}),
      (select(.full) | {limit: "the copy filled its disk"})),
    (select([having("done"), having("obstacle")] == []) | [having("end")][0].outcome
     | (if . == "timeout" then "it needs more than \($params.drill_minutes | count_text("minute"; "minutes")): raise drill_minutes"
         elif IN("signal", "lost") then "it was interrupted" else "it has ended early: \($log)" end)
     | {limit: ., untestable: .}),
    (having("container") | select(.shortfall == "ended" and .exit_code == "137") | {limit: "\(.name) was killed, probably for its memory"});

  def in_data: [having("backups")][0].newest as $newest | [having("unread").by] as $unread
    | [having("dump") | select(.named == "1" and .content == "empty")][0] as $empty
    | having("data")
    | if .way == "absent" then
        if .unlisted then {untestable: "the files of \(.name) cannot be listed, or are behind a link that others can change"}
        elif .unsure then {untestable: "cannot tell which directory of the backup is \(.name): give the job its absolute path"}
        elif $unread != [] then {untestable: "\($unread[0]) cannot be read"}
        elif .since >= $newest then {untestable: "\(.name) is newer than the last backup"}
        elif .engine and $empty then {failed: "the dump \($empty.file) is empty"}
        elif .engine then {failed: "no backup has the database in \(.name), or a dump that is named after the project"}
        else {failed: "no backup has \(.name): back it up, or add it to drill_without"} end
      # A database renames and removes its files all the time, and its tables tell more.
      elif .way != "restored" or .engine then empty
      elif .lacking >= 10 then {failed: "the backup lacks about \(.lacking)% of \(.name)"}
      elif .missing == null then empty
      else "the backup lacks \(.missing | count_text("file"; "files")) of \(.name)" as $text
        | if .missing * 9 >= .files then {failed: $text} else {note: $text} end end;

  # A dump that is named after no project may be another server's, so it can only prove that all is well.
  def blame($text): if .named == "0" then {untestable: "no dump outside the applications' data is named after the project, and the likeliest does not fit: \($text)"}
    else {failed: $text} end;

  def in_dumps: see_log as $log | having("dump")
    | (select(.content == "cut") | blame("the dump \(.file) is cut off or damaged")),
      (select(.content == "whole" and .errors) | blame("the dump \(.file) loads with errors, which would stop a recovery: \($log)")),
      (select(.content == "empty" and .named == "1") | {note: "the dump \(.file) is empty"}),
      (select(.lost_roles) | "no dump has the role that owns its tables: save pg_dumpall -g too" | {note: ., cause: .}),
      (select(.lost_rights) | "no dump has the rights of one of its logins: save a dump of roles too, and use pg_dump without -O and -x" | {note: ., cause: .}),
      (select(.exposed == "1") | {note: "its dump lies in an application's data, where a visitor could have put it: \($log)"});

  # A table is settled if it has not changed since its backup began. Making a dump takes about as long as loading it.
  # Any other table may rightly have been empty, but not most of them, and not one that still has rows which are `old`.
  # If a dump has no rows of a table, and nothing shows whether that is right, the drill has proved nothing.
  def in_databases: [having("backups")][0].newest as $newest | see_log as $log | having("database")
    | ((.at // 0) - 2 * (.seconds // 0)) as $began | "a database in \(.name)" as $database
    | [.fewer[]? | {rows: (.rows | num), copy: (.copy | num), old: (.old | num), created: (.created | num), changed: (.changed | num)}
       | . + {settled: (.changed < $began)}] as $fewer
    | def tables(f): [$fewer[] | select(f)] | length;
      def tables_text(f): tables(f) | count_text("table"; "tables");
      def is_lost: .copy == null and (.settled or (.created // $began) < $began);
      def is_doubtful: .rows >= 10 and (.copy // 0) == 0 and .old == null;
    [$fewer[] | select(.copy != null) | (if .settled then .rows else .old // 0 end) as $rows
     | select($rows >= 10 and .copy * 2 < $rows) | {copy, $rows}][0] as $short
    | if .absent == "dump" then {untestable: "\($database) has no dump, unlike the others of its server: \($log)"}
      elif .absent and tables(.changed < $newest) == 0 then {untestable: "\($database) may be newer than the last backup: \($log)"}
      elif .absent then {failed: "no backup has \($database): \($log)"}
      elif .files == "damaged" then {failed: "the files of \($database) are damaged: \($log)"}
      elif tables(is_lost) > 0 then blame("\($database) lacks \(tables_text(is_lost)): \($log)")
      elif $short then blame("a table in \(.name) has \($short.copy) of its \($short.rows) rows: \($log)")
      elif .emptied * 2 > .filled and (.emptied > 1 or tables(.rows >= 1000 and (.copy // 0) == 0 and .old == null) > 0) then
        blame("\(.emptied) of the \(.filled) tables with rows are empty or missing in \($database): \($log)")
      elif .seconds and tables(is_doubtful) > 0 then
        {untestable: "the dump has no rows for \(tables_text(is_doubtful)) in \(.name) that may have had some: \($log)"}
      else select(.files == "unchecked") | {note: "the files of \(.name) were not verified, for lack of pg_amcheck"} end;

  def records: [. // "" | lines[] | (try fromjson catch null) | objects];
  def front_pages: [records[] | select(.part == null)];

  # The comparison of pages takes any answer that is no error for the application's choice.
  def in_pages: (.pages | front_pages) as $copies
    | ({before: (.live_pages | records), after: (.pages | records)} | compare_pages | .damaged | to_entries[] | {symptom: "at \(.key), \(.value)"}),
      (.live_pages | front_pages[] | . as $live | ([$copies[] | select(.of == $live.of)][0].status // "") as $status
       | select(.status // "" | test("^[1-4]"))
       | select(($status | test("^[1-4]") | not) or (.status == "200" and $status != "200"))
       | {symptom: "at \(.of), the page / gets \(if $status == "" then "no answer" else "HTTP \($status)" end)"});

  def symptoms: if .shortfall == "" then in_pages
    else {symptom: "\(.name) \({ended: "ends with the status \(.exit_code)", deaf: "does not open its ports",
      young: "keeps ending", closed: "lets no client in", unhealthy: "does not become healthy"}[.shortfall] // "does not finish")"} end;

  # The host repeats a copy that looks worse as a control, with the live data. The backup is at fault only if that works.
  def in_containers: [having("control")] as $controls | having("container") | .name as $name
    | [$controls[] | select(.name == $name)][0] as $control
    | symptoms + {doubt: (if $controls == [] then null elif $control == null then "a second try with the live data has not finished"
        elif [$control | symptoms] != [] then "it does not work with the live data either" else null end)};

  def in_definition: (having("backups").lacks + [having("data") | select(.way == "lent").name] | select(. != [])
      | {note: "the backup lacks \(unique | map(base_name) | few)"}),
    ([having("service") | select(.left_out).name] | select(. != []) | {note: "\(few) was left out, since it needs the host"});

  def skipped: [having("data") | select(.way == "skipped").name];

  def likely_cause: [(having("service") | select(.left_out) | "\(.name) needs the host, and was left out"),
    (skipped[] | "\(.) was left empty")][0] // "it may need the internet, another server or a right that a copy lacks";

  # ---- a Proxmox guest; see src/host/guests/drill.pl

  def is_guest: .directory // "" | test("^[0-9]+$");

  def in_guest_obstacles: see_log as $log | "add \(.directory) to drill_without" as $omit | having("obstacle")
    | "it needs \(.needed // 0 | bytes_text)" as $needs | (.allowed // 0 | bytes_text) as $allowed
    | if .why == "unrestorable" then {failed: "\(.name) cannot be restored: \($log)"}
      else {untestable: ({
        "no-backup": (if .unread then "the storage \(.unread) cannot be read" elif .without_agent then "its guest agent is newer than the last backup"
          else "no storage of this node has a backup of it: back it up, or \($omit)" end),
        privileged: "a privileged container is drilled only on request: press p, or \($omit)",
        "no-agent": "its guest agent does not answer: install and enable qemu-guest-agent, or \($omit)",
        stopped: "it was not running",
        busy: "a backup was running",
        start: "Proxmox does not start the copy: \($log)",
        unsized: "\(.name) has no size limit: give it one, or \($omit)",
        size: "\($needs) of disk: raise drill_gb, or \($omit)",
        space: "\($needs) of disk, but half of the free space on \(.name) is \($allowed): make room, or \($omit)",
        memory: "\($needs) of memory, but half of what is available is \($allowed)",
        network: "the copy had the node's network, and was stopped"}[.why] // "it has ended early: \($log)")} end;

  def in_guest_data: see_log as $log | .directory as $number
    | (having("gap") | if .is_new then {untestable: "\(.name) is newer than the last backup"}
        else {failed: "the backup leaves out \(.name): set backup=1 for \(.key), or add \($number):\(.key) to drill_without"} end),
      (having("data") | select(.missing) | {failed: "the backup lacks \(.missing) of the \(.files | count_text("file"; "files")) in \(.name): \($log)"}),
      (having("foreign") | {note: "guest \(.number) could not be recognized as the copy, so it was not removed"});

  # The backup is at fault only if the copy has not asked for the network, and has all else that the original has.
  def in_guest_copy: [having("withheld").name] as $withheld | see_log as $log | having("shortfall")
    | {boot: "it does not boot", agent: "the guest agent does not answer", service: "\(.name) does not run",
       ports: "nothing listens on port \(.name // "" | words | few)", mounts: "\(.count | num // 0 | count_text("file system is"; "file systems are")) not mounted"}[.what] as $text
    | if .minor then {note: "in the copy, \($text)"}
      elif .networked then {untestable: "in the copy, \($text), but it may need the network: \($log)"}
      elif $withheld != [] then {untestable: "in the copy, \($text), but it may need \($withheld | few), which a copy does not get: \($log)"}
      else {symptom: $text} end;

  def duration: if . < 120 then count_text("second"; "seconds") else . / 60 | round | count_text("minute"; "minutes") end;

  def omissions: skipped + [having("omitted").name] | unique | if . == [] then "" else ", and without \(few)" end;

  def success($saved): ([having("end").at][0] - [having("begin").at][0]) as $seconds | omissions as $omitted
    | [([having("database").found] | add | values | count_text("table"; "tables")),
       ([having("data") | select(.engine | not) | .files | values] | add | values | count_text("file"; "files")),
       (having("running") | (.services | num | select(. > 0) | count_text("service"; "services")),
         (.mounts | num | values | count_text("file system"; "file systems"))),
       ([having("container").pages | front_pages[] | select(.status == "200")] | length | select(. > 0) | count_text("page"; "pages"))]
    | "restored in \($seconds | duration) from the backup of \($saved // 0 | todate[:10])\(if . == [] then "" else ", with \(join(", "))" end)" + $omitted;

  # The repositories and series of dumps that have given data back, and the data that came from a dump.
  def places: [(having("data"), having("dump") | .by // "" | words[1] | values),
    ([having("dump") | select(.content == "whole") | {path: .file | strings | select(startswith("/"))}]
     | backup_named(backup_unrotated)[] | .series, (.numbered | values)),
    (having("data") | select(.way == "dump").name)] | unique | join(" ");

  def verdict: (if is_guest then [in_guest_obstacles, in_ending, in_guest_data, in_guest_copy]
      else [in_obstacles, in_ending, in_data, in_dumps, in_databases, in_containers, in_definition] end) as $seen
    | def first_of(f): [$seen[] | f | values][0];
    ([having("data"), having("database") | .at | values] | min) as $saved
    | {at: [having("end").at][0], $saved, by: ([having("data"), having("dump") | .by | values][0] // "" | words[0])}
    + if first_of(.limit) and (first_of(.failed) or first_of(.symptom)) then {verdict: "not testable", text: first_of(.limit)}
      elif first_of(.failed) then {verdict: "failed", text: first_of(.failed)}
      elif first_of(.untestable) then {verdict: "not testable", text: first_of(.untestable)}
      elif first_of(select(.doubt | not).symptom) then {verdict: "failed", text: "in the copy, \(first_of(select(.doubt | not).symptom)): \(first_of(.cause) // see_log)"}
      elif first_of(.symptom) then {verdict: "not testable", text: "\(first_of(.symptom)), but \(first_of(.doubt)): \(likely_cause)"}
      elif $saved == null then {verdict: "not testable", text: "none of its data came from a backup"}
      else {verdict: "restored", text: success($saved), notes: [$seen[].note | values][:3], places: places} end;

  # The codes are those of the step compose, whose load a rehearsal uses.
  def in_conversions: see_log as $log | having("conversion") | select(.refusal) | .refusal as $code
    | ("fact \($code) major=\"\(.to)\" container=\"the copy\"" | step_words($params.opsdeck_wording)) as $text
    | if $code == "postgres-disk-full" then {untestable: "the copy filled its disk"}
      elif $code | IN("unknown", "postgres-unread") then {untestable: "the copy's database cannot be dumped: \($log)"}
      else {failed: "\($text): \($log)"} end;

  # The facts of a rehearsal follow those of its drill. A copy that lacks data says nothing about the update.
  def rehearsal_verdict: (.facts | map(.type) | index("end") + 1) as $cut
    | (.facts |= .[:$cut]) as $drill | ($drill | verdict) as $restore | [having("end").at][-1] as $at | .facts |= .[$cut:]
    | [in_obstacles, in_ending, in_conversions, (having("container") | symptoms)] as $seen
    | def first_of(f): [$seen[] | f | values][0];
      def untestable($why): {verdict: "not testable", text: "was not possible: \($why)"};
    (first_of(.failed) // (first_of(.symptom) | values | "\(.): see \($drill.log)") // null) as $failure | ($at // 0 | todate[:10]) as $day
    | {$at} + if $restore.verdict == "failed" then untestable("the backup has failed its drill")
      elif $restore.verdict != "restored" then untestable($restore.text)
      elif .facts == [] then untestable("the copy is not quite like the live project")
      elif first_of(.limit) and $failure then untestable(first_of(.limit))
      elif $failure then {verdict: "failed", text: "FAILED on \($day): \($failure)"}
      elif first_of(.untestable) then untestable(first_of(.untestable))
      else {verdict: "passed", text: ("passed on \($day): a copy from the backup "
        + if any(having("conversion"); true) then "has the same rows in the new version, and " else "" end
        + if any(having("container").pages | front_pages[]; .status == "200") then "serves the same pages" else "stays up" end + ($drill | omissions))} end;

  def rehearsal: {update, stage, waits, images: [.changes[] | "\(.repository | base_name):\(.tag)"]}
    + if any(having("end"); true) then rehearsal_verdict else {} end;

  # A failure stands until a drill has restored the project.
  ($previous.projects // [] | INDEX(.directory)) as $before
  | {projects: [.projects.value[]? | select(any(having("obstacle"); .why == "no-data") | not)
      | {name, directory, stage, rehearsals: [.rehearsals[]? | rehearsal]} + (if any(having("end"); true) then verdict else {} end)
      | .failure = if .verdict == "failed" then {at, text} elif .verdict == "restored" then null else $before[.directory].failure end]}
items: |
  def stage_text($what): {running: "a \($what) is running; ", wanted: "a \($what) is waiting; ",
    held: "a drill waits until no backup runs, and no job for all guests is due within drill_minutes; "}[.stage // ""] // "";
  def judge: if .failure then crit("failed on \(.failure.at | todate[:10]): \(.failure.text)"
      + if .verdict == "not testable" then "; since then not testable: \(.text)" else "" end)
    elif .verdict == "not testable" then suggestion("not testable: \(.text)")
    elif .verdict == null then ok("not drilled yet")
    elif .notes == [] then ok(.text)
    else suggestion("\(.text), but \(.notes | join("; "))") end;
  [.projects[] | {project: .name, directory} as $hidden
   | ({name: "drill of \(.name)", hidden: ($hidden + {places})} + (if .verdict == "restored" then {last: .saved, tested: .at, by} else {} end)
      + (stage_text("drill") as $stage | judge | .text = $stage + .text)),
     (.rehearsals[]? | select(.waits and .verdict) | {name: "rehearsal of \($hidden.project) on \(.images | join(", "))", $hidden}
      + (if .verdict == "not testable" then {} else {tested: .at} end)
      + ((stage_text("rehearsal") + .text) as $text | if .verdict == "passed" then ok($text) else suggestion($text) end))]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: tested, unit: time, position: 25, help: when the backups were last tested}
steps:
  - {drill: "{hidden.directory}", do: run}
ok: '"\([.projects[] | select(.verdict == "restored")] | length) of \(.projects
  | if any(.directory | test("^[0-9]+$")) then length | count_text("guest"; "guests") else length | count_text("project"; "projects") end) restored"'

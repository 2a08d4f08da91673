title: Data and its backups
system: Linux
list: 1
about: >
  Whether each database, volume and writable bind mount is in a backup on another disk or host. The check looks into
  this host's newest snapshots in the declared restic and borg repositories, and counts declared dumps, ZFS snapshots and the backups
  of its Proxmox guest. A gap that was there at the first look is a suggestion, and a new one is a warning.
applies: {tags: [linux]}
every: 6h # as the check restic, so that a repository's disk wakes once for both
fail_after: 1
view: backups
params:
  restic_repos:
    type: list
    help: the repositories, without any password in their names
    keys:
      user: {type: text, default: root, help: the account that opens it}
      test_gb: {type: number, unit: count, help: how many gigabytes the check backup-test may read in a day}
      env_file: {type: text, default: "-", help: a file or script whose NAME=value lines have its password and settings}
      password_file: {type: text, default: "-", help: a file that has only its password}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
  borg_repos:
    type: list
    help: the repositories, without any password in their names
    keys:
      user: {type: text, default: root, help: the account that opens it}
      test_gb: {type: number, unit: count, help: how many gigabytes the check backup-test may read in a day}
      env_file: {type: text, default: "-", help: a file or script whose NAME=value lines have its password and settings}
      password_file: {type: text, default: "-", help: a file that has only its password}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
  dump_dirs:
    type: list
    help: the directories that jobs write dumps or archives to
    keys:
      user: {type: text, default: root, help: the account that reads it}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
# The order matters, and the records are explained in src/host/coverage/.
commands:
  data:
    argv: [/usr/local/lib/opsdeck/opsdeck-coverage, data]
    sudo: true
    present: /usr/bin/perl
    timeout: 60s
    cap: 1M
    read: {type: fields, separator: "=", blocks: true}
  dumps:
    each: dump_dirs
    argv: [/usr/local/lib/opsdeck/opsdeck-coverage, dumps, "{each.user}", "{each}"]
    sudo: true
    present: /usr/bin/perl
    timeout: 60s
    cap: 1M
    read: {type: fields, separator: "=", blocks: true, empty: true}
  restic:
    each: restic_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-coverage, restic, "{each.user}", "{each}", "{each.env_file}", "{each.password_file}"]
    sudo: true
    present: /usr/bin/perl
    timeout: 30s
    read: {type: fields, separator: "=", blocks: true, empty: true}
  borg:
    each: borg_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-coverage, borg, "{each.user}", "{each}", "{each.env_file}", "{each.password_file}"]
    sudo: true
    present: /usr/bin/perl
    timeout: 30s
    read: {type: fields, separator: "=", blocks: true, empty: true}
# Reviews read name, paths, steps, backed_up, by, last, newest and text of each entry of `data`; see src/server/change/policy/backups.c.
# A recovery also reads `databases`.
facts: |
  # ---- what the host has said ----

  def records($type): .value[]? | select(.type == $type)
    | reduce ("at", "held", "lacking", "piped", "files", "oldest", "zfs", "databases", "missing", "bytes") as $key (.; .[$key] = (.[$key] | num));

  # The repositories or dump directories. `about` is null for one that could not be read.
  def places($command): .[$command].each[]?
    | {name, by: "\($command) \(.name)", about: [records("place")][0], copies: [records("copy")], dumps: [records("dump")]};

  [.data | records("host")][0] as $host
  | [.data | records("omission")] as $omissions
  | [(.data | records("job").name), ($omissions[].tool | values)] as $jobs
  | [places("restic"), places("borg")] as $repositories
  | [places("dumps")] as $directories
  | ($previous.data // [] | by_name(.)) as $before
  # The mount into which a container writes backups is no data itself.
  | [.data | records("data") | select(any(.paths | list[]; IN($repositories[].name, $directories[].name)) | not)] as $pieces

  # ---- evidence ----
  # Each function here takes a piece of data, and yields any number of these:
  #   {level, by, last}  a backup holds it: on the same disk (level 1) or elsewhere (level 2)
  #   {due, by}          the backup that follows the one made at `due` should hold it
  #   {unread}           a backup cannot be examined at present
  #   {unsure, last}     a backup has some or all of it, but that cannot be proved
  #   {likely, last}     a backup seems to be meant for it, which does not make up for one that it has lost
  #   {doubt}            an unchecked backup could hold it
  #   {note}             something else that explains a gap

  | def is_recent: . != null and $now - . < 35 * 86400;

  # Yield the level of a backup in a repository or directory. Two virtual disks may be files on one real disk.
  def level_at($place): (.disks | list) as $own | ($place.about.disks | list) as $other
    | if ($own + $other | holds("unknown")) and all($own, $other; any(.[]; startswith("server ") | not))
        or (.virtual and $place.about.virtual and $own - $other == $own)
      then {level: 1, disk_unknown: true}
      else {level: (if $own - $other == $own then 2 else 1 end)} end;

  # Excluding a few files is normal. What is neither held nor lacking may have come after the snapshot.
  def is_whole: .held >= 50 and .lacking * 9 <= .held;

  # Say what keeps a copy from being proof of all files, or yield null.
  def flaw: if .missing then "\(.missing | count_text("file is"; "files are")) missing: \(.examples | list | join(", "))\(if .missing > 3 then ", ..." else "" end)"
    elif .unfinished then "there are too many files to look them all up" else null end;

  # Judge a copy that has some files, but is not whole. Several series may each have a part of the data.
  def part_in($place): .name as $name | "\($place.by) has only about \([.held, 1] | max)% of it" as $text
    | if .lacking < 10 then {unsure: "most of its files are newer than the backup in \($place.by)", last: .at, due: .at, by: $place.by}
      elif .lacking <= 50 or ([$place.copies[] | select(.name == $name).held] | add) >= 90 then {unsure: $text}
      else {due: .at, by: $place.by, note: $text} end;

  def in_piped_dumps: select(.engine or .service) | $repositories[] | select(.about.piped | is_recent)
    | {likely: "\(.by) has a dump, but its contents are not checked", last: .about.piped};

  def in_repositories: . as $piece | $repositories[] | . as $place
    | if .about == null then {unread: "\(.by) has not been read"}
      elif .about.foreign then {likely: "\(.by) has only backups of other host names, which are not checked"}
      else .copies[] | select(.name == $piece.name)
        | if .at and (.at | is_recent | not) then {note: "the last backup in \($place.by) is over 35 days old"}
          elif is_whole then ($piece | level_at($place)) + {by: $place.by, last: .at, as_files: true, lacking, skipped, flaw: flaw}
          elif .unread then {unread: "a snapshot in \($place.by) has not been read"}
          elif .unsure then {unsure: "cannot tell whether \($place.by) holds it", last: .at}
          elif .files > 0 then part_in($place)
          else if .elsewhere then {doubt: "\($place.by) seems to have a copy under \(.elsewhere), which is not checked"}
            else {note: "\($place.by) leaves it out"} end,
            # Data that was held gets another chance only if it has moved, or may have been empty at the time.
            (select(($before[$piece.name] | (.was_held | not) or .missed or .paths[0] != ($piece.paths | list[0]))
               or (.exists and $piece.oldest > .at)) | {due: .at, by: $place.by}) end end;

  # A job in a container has the host name of that container.
  def under_other_names: $repositories[] | select(.about | .shared and (.foreign | not))
    | "\(.by) also has backups of other host names, which are not checked"
    | if any($omissions[]; .tool) then {doubt: .} else {note: .} end;

  def in_zfs_snapshots: select(.zfs)
    | if .oldest <= .zfs or $previous.data == null or ($before[.name] | .was_held or .wanted == 0)
        or ($before[.name].missed // $now) < .zfs
      then {level: 1, by: "ZFS snapshots", last: .zfs}
      else {due: .zfs, by: "ZFS"} end;

  def telling_words: [ascii_downcase | scan("[a-z][a-z0-9]+")]
    - ["volume", "of", "data", "db", "database", "sql", "dump", "backup", "all", "var", "lib", "srv", "opt", "mnt", "home",
       "docker", "pg", "postgres", "postgresql", "mysql", "mariadb", "dumps", "backups", "dumpall", "pgdump", "pgdumpall",
       "mysqldump", "pgsql", "psql", "databases", "dbs", "alldb", "cluster", "full", "nightly", "hourly", "localhost", "tar"];
  def shares_word($words): .words - $words != .words;
  def spaced: " \([ascii_downcase | scan("[a-z0-9]+")] | join(" ")) ";

  # Return the database that a dump is named after, or null. shop_test.sql is not of the database shop if there are both.
  def database_in($piece): (.name | split(".") | .[:([length - 1, 1] | max)] | join(".") | spaced) as $name
    | [$piece.names | list[] | select(spaced as $part | $name | contains($part))] | max_by(length);

  ($pieces | map(.words = if $directories == [] then [] else [.name] + (.containers | list) | join(" ") | telling_words end)) as $pieces

  | [$directories[] | {name, about} as $place | .dumps[] | .place = $place | .file = "\($place.name)/\(.name)"
     | .words = (.file | telling_words)] as $dumps

  # A dump does not say which server it is from. It stays with the one that it belonged to, unless it was made after that had
  # gone. Otherwise it is of the server or the database that it is named after, or of the host's own server if all others have such dumps.
  | def owners: . as $dump | $previous.owners[.file] as $former
    | if $former and $before[$former] and .at < ($before[$former].gone // infinite) then [$former]
      else [$pieces[] | select(.engine == $dump.engine)]
        | [map(select(shares_word($dump.words))),
           ((map(select(. as $piece | $dump | database_in($piece))), .)
            | (select(all(.[]; .service or shares_word([$dumps[].words[]]))) | map(select(.service))), .)]
        | map(select(. != []))[0] // [] | map(.name) end;
  ($dumps | map(.owners = owners)) as $dumps

  # A dump on the same disk is safe if a repository elsewhere has a file of its series. The age is that of this file.
  | def carried($piece): . as $dump | $repositories[] | . as $place
    | if .about == null then {unread: "\(.by) has not been read"}
      else select(($piece | level_at($place)).level == 2) | .copies[] | select(.name == "dumps \($dump.place.name)")
        | [.series | list[] | split(" ") | select((.[1:] | join(" ")) == $dump.name) | .[0] | num][0] as $made
        | if $made | is_recent then {level: 2, by: "dump \($dump.file) and \($place.by)", last: ([$made, .at] | min)}
          elif .unread then {unread: "a snapshot in \($place.by) has not been read"}
          else {due: .at, by: $place.by} end end;

  def evidence_of_dump($piece): . as $dump | ($piece | level_at($dump.place)) + {by: "dump \(.file)", last: .at}
    | ., (select(.level == 1) | $dump | carried($piece)) | .is_dump = true;

  # A dump that is named after something else may have come from another host.
  def fits($piece): .database or (.name | telling_words) == []
    or shares_word($piece.words + ($host.names | list | map(split(".")[0]) | join(" ") | telling_words));

  # Within a project, a client reaches the server by the name of its service, such as db.
  def names_other_server($piece): .server and (.server | ($piece.containers and test("^[a-z][^.:]*$"; "i")
    and (telling_words | . == [] or . - $piece.words != .)) | not);

  # Say why a dump is no proof of its database, or of all, or yield null. Indexes and free space make a database larger than
  # its dump, but not a hundred times.
  def shortfall($piece; $database): . as $dump
    | [$piece.tables | list[] | words | select($database == null or .[0] == $database)] as $databases
    | ([$databases[][1] | num] | add // 0) as $size
    | [select(.holds) | (.holds | words + ["+"] | INDEX(.)) as $held | $databases[][2:][] | split("/") | select(any($held[.[]]; .) | not)[-1]] as $absent
    | if .version and $piece.version and .version != $piece.version then "\(.file) is from PostgreSQL \(.version), but this is \($piece.version)"
      elif names_other_server($piece) then "\(.file) is from the server \(.server), which may be another"
      elif .bytes and .bytes * 100 < $size then "\(.file) is far too small for a database of \($size | bytes_text)"
      elif $absent != [] then "\(.file) has no rows of the \(if $absent[1] then "tables" else "table" end) \($absent[:3] | join(", "))\(if $absent[3] then ", ..." else "" end)"
      else null end
    | if . then {unsure: .}
      elif $dump.opaque then {unsure: "the end of \($dump.file) cannot be checked: install a pg_restore of its version", last: $dump.at}
      elif $dump.holds == null and any($databases[]; .[2]) then
        {unsure: "the tables in \($dump.file) cannot be listed: dump them without --inserts", last: $dump.at}
      elif $piece.databases > 60 or any($databases[]; .[-1] == "+") then
        {unsure: "\($dump.file) may be its dump, but there are too many \(if $piece.databases > 60 then "databases" else "tables" end) to look them all up",
         last: $dump.at}
      else null end;

  # Take a list of dumps for each database. At each level, the server is held as well as its worst database.
  def weakest($piece): map([.[] | evidence_of_dump($piece)])
    | (.[][] | select(.level | not)),
      ((1, 2) as $level | map(map(select(.level >= $level)) | max_by(.last)) | select(all(.[]; . != null))
       | min_by([.level, .last]) + {last: (map(.last) | min)});

  # It takes a dump of the whole server, or one that is named after each of its databases.
  def in_own_dumps: . as $piece | ([.databases, 1] | max) as $needed
    | [$dumps[] | select(.owners == [$piece.name]) | .database = database_in($piece)
       | .shortfall = if .extent == "all" or $needed == 1 then shortfall($piece; null) elif .database then shortfall($piece; .database) else null end]
    | sort_by(-.at)
    | (.[].shortfall | values),
      (.[] | select(.shortfall == null and (.extent == "all" or $needed == 1))
       | if fits($piece) then evidence_of_dump($piece)
         else {unsure: "\(.file) may be its dump: name that after its database, container or host", last: .at} end),
      (map(select(.extent != "all" and $needed > 1)) | select(. != [])
       | (map(select(.database and .shortfall == null)) | group_by(.database)) as $named | (unique_by(.database // .name) | length) as $count
       | if ($named | length) >= $needed then $named | weakest($piece)
         elif $count >= $needed or any(.[]; .extent == "some") then
           {unsure: "cannot tell whether the dumps in \(.[0].place.name) have all of its \($needed) databases", last: .[-1].at}
         else {due: .[0].at, by: "dumps \(.[0].place.name)", note: "there are dumps of only \($count) of its \($needed) databases"} end);

  # A new server has a day in which the nightly job can dump it.
  def in_next_dumps: select(.engine and ($before[.name] | (.was_held | not) and $now - (.missed // $now) < 26 * 3600))
    | $directories[:1][] | {due: ($now - 26 * 3600), by};

  def in_dumps: . as $piece | in_own_dumps, in_next_dumps, in_piped_dumps,
    (select(.engine) | $directories[] | select(.about == null or .about.busy) | {unread: "the \(.by) have not all been read"}),
    ($dumps[]
     | if (.owners | length > 1 and holds($piece.name)) then
         {doubt: "\(.file) may be its dump: name that after its container or cluster"}
       elif .engine != "other" then empty
       elif shares_word($piece.words) or (database_in($piece) and (.name | test("[.](sql|dump)[.]"))) then
         {likely: "\(.file) is named after it, but its contents are not checked", last: .at}
       elif $piece.engine and (.name | test("[.](sql|dump)[.]")) then {doubt: "the contents of \(.file) are not checked"}
       else empty end);

  # A job is taken to be the one that fills a declared repository or directory, if it could be.
  def in_unchecked_jobs: . as $piece | $jobs[]
    | select(if contains("restic") then ($params.restic_repos | list) == []
        elif contains("borg") then ($params.borg_repos | list) == []
        elif . == "script" then $repositories + $directories == []
        elif . == "tar" then $directories == []
        elif contains("dump") then ($piece.engine or $piece.service) and $directories == []
        else true end)
    | {doubt: "the contents of a backup job (\(.)) are not checked"};

  # The backup of a container has some of its mount points, and that of a virtual machine has its virtual disks.
  def is_part_of($backup):
    if $backup.kind == "VM" then .virtual else any(.mounts | list[]; IN($backup.mounts // "" | words[] | ., rtrimstr("/"))) end;

  # A .pxarexclude that has gone was there until the first run that did not find it.
  def excluded_until: $before[.name] as $old | if .excludes or $old.excludes then $now else $old.excluded_until | select(is_recent) // null end;

  # The server sets opsdeck_guest for a host whose guest is confirmed. It is empty while no backup of that guest counts.
  def in_backups_of_guest: $params.opsdeck_guest as $backup | "\($backup.by) with the whole guest" as $by
    | if $backup == null then select($host.guest) | {note: "backups of the whole guest are not checked"}
      elif $backup.saved == null then "no sound backup of the whole guest is known" as $text
        | if $before[.name].in_guest then {unread: $text, in_guest: true} else {note: $text} end
      elif is_part_of($backup) | not then {note: "the backup of the guest leaves out this mount"}
      elif $backup.saved | is_recent | not then {note: "the last backup of the guest is over 35 days old"}
      elif $backup.partial then {unsure: "the backup of the guest leaves out a disk or path, which may have it"}
      elif .oldest > $backup.saved and ($before[.name] | .in_guest or (.missed // $now) < $backup.saved | not) then
        {due: $backup.saved, by: "the guest", note: "it is newer than the backup of the guest"}
      elif $backup.kind == "CT" and $backup.by == "PBS" and (.searched | not) then
        {unread: "the search for .pxarexclude files in it has not ended", in_guest: true}
      elif $backup.by == "PBS" and .excludes then {unsure: "the backup of the guest may leave it out: see \(.excludes)"}
      elif $backup.by == "PBS" and excluded_until > $backup.saved then
        {unsure: "the last backup of the guest may have left it out because of a .pxarexclude: wait for the next"}
      else {by: $by, last: $backup.saved, as_files: true, in_guest: true}
        + if $backup.elsewhere then {level: 2} else {level: 1, disk_unknown: true} end end;

  def evidence: [in_repositories, in_dumps, in_zfs_snapshots, in_unchecked_jobs, in_backups_of_guest, under_other_names];

  # ---- verdicts ----

  # Patterns for the "TYPE OBJECT" of the steps that touch a piece. For a command, each word is an object.
  def steps:
    [(.containers | list[:8][] | "container \(.)"), (.projects | list[] | "compose \(.)"), (.name | select(startswith("volume "))),
     (.service | values | if IN("mariadb", "mysql") then "mariadb", "mysql" else rtrimstr("b") end
      | "unit \(.)*", "package \(.)*", "command \(.)*"),
     (select(.service == "postgresql") | "command \("psql", "dropdb", "pg_*")")];

  def is_first_look: $previous.data == null or ($previous.never_saw_containers and .containers);

  def gap_text($held; $evidence; $old): [$evidence[] | .doubt, .likely | values] as $doubts
    | if $held then ["its only known backup is on the same disk: \($held.by)", ($held.flaw | values)] + $doubts[:1]
      else ["\(if $old.was_held then "no longer in any" else "in no" end) \(if $doubts != [] or $host.guest then "known " else "" end)backup"]
        + ($doubts + [$evidence[].note | values])[:1] end
    | join("; ");

  def held_text($held): "in \($held.by)"
    + (if $held.flaw then ", but \($held.flaw)" elif $held.lacking > 0 then " (except for about \($held.lacking)%)" else "" end)
    + (if $held.skipped then ", except for logs and caches (\($held.skipped))" else "" end)
    + (if $held.is_dump then ", judged by its name, size and tables" else "" end)
    + (if .engine and $held.as_files then " as files, which may be inconsistent if the database was running" else "" end);

  # A dump is of a database that has tables, which may be postgres. One that has lost them still counts.
  def filled_databases($old): if .engine then [(.tables | list[] | words | select(.[2] and .[0] != "-")[0]),
    (((.names | list) + ["postgres"])[] | select(IN($old.databases | list[])))] | unique else null end;

  # `wanted` is the best level that a piece has had, and at least 1 if it came after the first look. Less than that is a
  # warning. `missed` is when it was first found lacking, so a backup that began earlier has not had its chance.
  def judged: $before[.name] as $old | evidence as $evidence
    | def first_with(f): $evidence | map(select(f))[0];
    ($evidence | map(select(.level)) | max_by([.level, (.flaw | not), (.as_files | not), .last])) as $held
    | ($held.level // 0) as $level
    | ([(select(.files > 0) | $level), $old.wanted // if is_first_look then 0 else 1 end] | max) as $wanted
    | ($old.missed // $now) as $missed
    | first_with(.due and .due < $missed and (.due | is_recent)) as $awaited
    | {name, paths: (.paths | list), steps: steps, wanted: $wanted, was_held: ($old.was_held or $held), databases: filled_databases($old)} + ($held | {by, last})
    + {in_guest: any($evidence[]; .in_guest), excludes: (.excludes != null), excluded_until: excluded_until}
    + {newest: ([$evidence[].last] | max | if . == $held.last then null else . end)}
    + if .files == 0 then
        (if $old.was_held then warn("its files are gone: restore them before their backups are pruned") + {wiped: true, missed: $now}
         elif .only_logs then ok("not checked: all its files are left out by their names, as logs or caches") + {left_out: true}
         else ok("has no files other than logs and caches") end)
        + {steps: null, paths: null, by: null, last: null, newest: null}
      elif $level == 2 and .files and $held.flaw then suggestion(held_text($held)) + {backed_up: "partly"}
      elif $level == 2 and .files then ok(held_text($held)) + {backed_up: "yes"}
      elif .files == null or (first_with(.unread) and ($level == 0 or $level < $wanted)) then
        (if .files then first_with(.unread).unread else "its files cannot be listed, or are behind a link that others can change" end) as $why
        | {missed: (if $old.was_held then $old.missed else $missed end), unread_since: ($old.unread_since // $now)}
        + (if .files then {} else {by: null, last: null, newest: null} end)
        + if $old.state == "warn" or $old.backed_up == "no" then $old | {state, text, backed_up}
          # A loss must not stay hidden for ever.
          elif $wanted > 0 and (.files or $old.was_held) and $now - ($old.unread_since // $now) > 5 * 86400 then {state: "unknown", text: $why}
          else suggestion($why) end
      elif first_with(.disk_unknown) then suggestion("in \(first_with(.disk_unknown).by), which may be on the same disk")
      elif $level < $wanted and $awaited and ($old.state != "warn" or $old.wiped) then
        ok("waits for the next backup of \($awaited.by)") + {missed: $missed, waits: ($level == 0)}
      elif first_with(.unsure) and ($level == 0 or $level < $wanted) then suggestion(first_with(.unsure).unsure) + {missed: $missed}
      elif $level == 0 and first_with(.likely) and ($old.was_held | not) then suggestion(first_with(.likely).likely)
      else {state: (if $level < $wanted then "warn" else "suggestion" end),
            text: gap_text($held; $evidence; $old),
            missed: (if $level < $wanted then $missed else null end),
            backed_up: (if $held then "same disk" elif first_with(.doubt or .likely) then null else "no" end)} end
    | with_entries(select(.value));

  # Data that has gone is remembered for a month, so that it is neither new nor forgiven if it returns.
  def absent: [$before[] | select(.name | IN($pieces[].name) | not) | {name, wanted, was_held, missed, gone: (.gone // $now)}
    | select($now - .gone < 31 * 86400)] | sort_by(-.gone)[:60];

  def omission: .only as $only | {name} + if .why == "name" then "not checked: it is left out by its name, as logs or a cache"
      | if $only then suggestion("\(.), but \($only) has no other data") else ok(.) end
    elif .why == "stopped" then ok("not checked: its container has not been seen running")
    elif .why == "rootless" then suggestion("not checked: the volumes of rootless containers are not examined")
    else suggestion("makes backups (\(.tool)) that are not checked: if they are of restic or borg, enrol the host to declare the repository") end;

  # Another host could not open these.
  [$repositories[] | select(.about.disks | list | . != [] and all(.[]; startswith("server ") or . == "unknown" | not)) | .name] as $own_disks
  | def stranded: select($own_disks != [] and ($own_disks | length) == ($repositories | length) and any($pieces[] | select(.projects) | judged; .backed_up == "yes"))
    | {name: "recovery"} + suggestion("every repository is on a disk of this host: if it dies, no other host can open its backups");

  if $host == null then $previous + {unlisted: (.data.status == "ran")}
  else {data: (($pieces | map(judged)) + absent), omitted: $host.omitted, $own_disks,
    left_out: ([stranded, (select($host.blind) | {name: "containers"} + suggestion("not checked: the containers cannot be listed at present")),
        ($omissions[] | omission)] | sort_by(.state == "ok")
      | if length > 40 then .[:39] + [{name: "\(length - 39) more"} + ok("not checked, for the same reasons")] else . end),
    unchecked: ($omissions | map(select(.tool | not)) | length),
    hidden: {macs: ($host.macs | list[:20] | join(" ")), system: ($host.system | if . then tostring[:40] else . end),
      excludes: (if any($pieces[]; .excludes) then 1 else null end)},
    owners: (if any($directories[]; .about == null or .about.busy) then $previous.owners else {} end
      + ([$dumps[] | select(.owners | length == 1) | {name: .file, owners}][:60] | by_name(.owners[0]))),
    never_saw_containers: ($host.blind and ($previous.data == null or $previous.never_saw_containers))} end
rules:
  - when: .unlisted
    state: unknown
    say: '"the host printed no list of its data"'
  - when: .omitted or (tojson | length) > 64000
    state: unknown
    say: '"the host has too many volumes and mounts to follow them all: add an exception, or turn this check off"'
items: |
  # Where the backup is, if `by` ends with a repository or a dump.
  def repository: .by // "" | split(" and ")[-1] // "" | (words[0] // "") as $tool | ltrimstr("\($tool) ")
    | if $tool == "dump" then sub("/[^/]*$"; "") elif $tool | IN("restic", "borg") then . else null end;
  [.data[]? | select(.gone | not) | {name, state, text, backed_up, last, by: (.by // "" | ascii_downcase | words[0]),
     hidden: {repository: repository, owners: ([.steps | list[] | select(startswith("container ", "unit ")) | words[1]] | join(" "))}}]
  + (.left_out | list)
columns:
  - {name: backed_up, position: 70, help: "whether a backup holds the data: yes, partly, same disk, or no"}
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
ok: >
  (.unchecked + ([.data[]? | select(.left_out)] | length)) as $unchecked
  | [.data[]? | select(.paths)]
  | if . == [] then "no \(if $unchecked > 0 then "checked " else "" end)database, volume or bind mount has data"
    else "\(map(select(.backed_up == "yes")) | length) of \(length | count_text("piece"; "pieces")) of data backed up on another disk or host" end
  + if $unchecked > 0 then "; \($unchecked) left out" else "" end
valid_until: '[] | next_time($now; 3600)'
detect: {paths: [/usr/bin/perl]}

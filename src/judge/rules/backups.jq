# How all checks judge backups. A series is the backups of one thing: a set of paths, a guest, a
# dataset or a database. A check groups its backups, passes each group to backup_series, keeps the
# results in its facts under `series`, and makes its items with backup_rows.

# ---- names ----

def backup_months: "january|february|march|april|may|june|july|august|september|october|november|december";

# Turn a list of names into a map from each to its form without dates. A date, with the time or version
# that follows it, becomes "*". jq compiles a pattern at each use, so it gets a hundred names at a time.
# Two digits after a date may be an hour or a part of the name, so they are kept between tabs.
def backup_marked:
  "(0[1-9]|1[0-2])" as $month | "(0[1-9]|[12][0-9]|3[01])" as $day | "20[0-9]{2}" as $year
  | "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}" as $month_name
  | ([$year + $month + $day, "\($year)[-_./](\($month)|\($month_name))[-_./]\($day)",
      $day + $day + $year, "\($day)[-_.]\($day)[-_.]\($year)",
      "\($day)[-_. ]?\($month_name)[-_. ]?\($year)", "\($month_name)[-_. ]\($day)[-_. ]\($year)",
      "[23][0-9]\($month)\($day)", "[23][0-9]-\($month)-\($day)", "\($year)-?(\($month)|w[0-9]{2})", "1[5-9][0-9]{8}"]
     | join("|")) as $date
  | "([-_t. ]?[0-2][0-9]([-_:.hm]?[0-5][0-9]){0,2}([.][0-9]{3,9})?([zms](?![a-z])|[+][0-9:]{4,5})?)?" as $time
  | "(?<![a-z])((mon|tues|wednes|thurs|fri|satur|sun)day|(?<=[-_.])(mon|tue|wed|thu|fri|sat|sun)(?=[.\n]|$))" as $weekday
  | "(?<![0-9])(\($date))(_[0-9]+[.][0-9]+[.][0-9]+|(?<time>\($time)))(?![0-9])([-_.](\(backup_months))(?![a-z]))?" as $stamp
  | def mark: [.captures[] | select(.name == "time" and .length == 3).string | select(.[:1] | one_of(["-", "_", "."]))]
      | if . == [] then "*" else "*\t\(.[0])\t" end;
    def without_dates: . as $text
      | reduce ([match("\($stamp)|\($weekday)"; "gi")] | reverse[]) as $found
          ($text; .[:$found.offset] + ($found | mark) + .[$found.offset + $found.length:]);
    unique as $names
  | [range(0; $names | length; 100) as $i | $names[$i:$i + 100] | map(split("\n") | join(" ") | split("\t") | join(" ")) | join("\n")
     | without_dates | split("\n")[]] as $undated
  | reduce range($names | length) as $i ({}; .[$names[$i]] = ($undated[$i] // ""));

def backup_unmarked: split("\t") | [.[range(0; length; 2)]] | join("");

# Like backup_marked, but two digits after a date always count as an hour.
def backup_undated: backup_marked | map_values(backup_unmarked);

# Give each backup {path} its `series`, which `name` makes of the path without dates. If two digits
# follow the date, they are its `number`, and `numbered` is the name of the series with them.
def backup_named(name): (map(.path) | backup_marked) as $marked
  | [group_by($marked[.path])[]
     | ($marked[.[0].path] | split("\t") as $parts | {series: (backup_unmarked | name)}
        + if $parts[1] then {number: ($parts[-2][1:] | num), numbered: ($parts | join("") | name)} else {} end) as $names
     | .[] + $names];

# "shop-*.sql" for "shop-*.sql.gz". Older files may get a number, or be compressed later.
def backup_unrotated:
  sub("([.][0-9]{1,2})?([.](gz|bz2|xz|zst|lz4))?([.][0-9]{1,2})?$"; "") | sub("(?<=[a-z])[.][0-9](?=[./])"; "");

# The differences between the neighbours in a list of numbers.
def backup_gaps: [range(1; length) as $i | .[$i] - .[$i - 1]];

# Divide the backups of one series if their numbers are not hours, as in pg-DATE-14 and pg-DATE-15.
# Hours differ about as much as the times of day at which the backups were made.
def backup_split_numbered($established):
  def are_hours($a; $b): (($b.number - $a.number) * 3600) as $expected
    | ((($b.at // 0) - ($a.at // 0) - $expected) | fabs % 86400) as $error
    | ([$error, 86400 - $error] | min) < $expected / 2;
  [map(select(.number)) | group_by(.number)[] | select(length > 1) | max_by(.at)] as $newest
  | [range(1; $newest | length) | are_hours($newest[. - 1]; $newest[.])] as $votes
  | if ($votes | map(select(not)) | length) * 2 > ($votes | length) or any(.[].numbered | values; one_of($established)) then
      map(.formerly = .series | .series = (.numbered // .series))
    else . end;

# The name without all of its numbers, without the last one, and without the first one.
def backup_stems: . as $name
  | [match("[-_.]?([0-9a-f]{8,}|[0-9]+(?!z)|(?<![a-z])(\(backup_months))(?![a-z]))"; "gi")
     | select($name[:.offset] | endswith(".sqlite") | not)]
  | [., .[-1:], .[:1]] | map(reduce reverse[] as $found ($name; .[:$found.offset] + .[$found.offset + $found.length:]));

# Name single backups whose names differ only in numbers. Three or more are a series with a counter,
# unless they come from one run, as db1, db2 and db3 would, or each has been a series of its own.
# With two numbers, db1-N and db2-N are two series, but MONTH-DAY is one, since its parts follow each other.
def backup_join_counted($established):
  def times: map(.at // 0) | sort;
  def usual_gap: times | backup_gaps | sort | .[(length - 1) / 2 | floor];
  def is_counted: length >= 3 and any(.[]; .series | one_of($established) | not) and usual_gap > 3000;
  def follow_each_other: (add | usual_gap) as $gap | map(times) | sort
    | all(range(1; length) as $i | .[$i][0] - .[$i - 1][-1]; . > 0 and . < 4 * $gap);
  def is_established: any(.[][0]; .stem != .stems[0] and (.stem | one_of($established)));
  ([(1, 2) as $i | map(.stem = .stems[$i]) | group_by(.stem) | select(any(.[]; is_counted))] | min_by(length)) as $parts
  | if $parts and ($parts | is_established or (follow_each_other | not)) then [$parts[][] | .formerly = .stems[0] | .series = .stem]
    elif is_counted then map(.series = .stems[0])
    else . end;

# Group backups {series, at} into a list of {name, backups}. $before is the previous facts. If a series
# was divided, its backups have the common name in `formerly`.
def backup_groups($before):
  [$before | .series[]?, .unlisted[]? | select(.seen | length >= 3) | .name] as $established
  | [group_by(.series)[] | backup_split_numbered($established)[]] | group_by(.series)
  | [(.[] | select(length > 1)[]),
     (map(select(length == 1)[0] | .stems = (.series | backup_stems)) | group_by(.stems[0])[] | backup_join_counted($established)[])]
  | group_by(.series) | map({name: (.[0].series | if . == "" then "all" else . end), backups: .});

# ---- schedules ----

# Reduce backup times to the first and last of each UTC day, which is enough for any time zone.
def backup_days: map(numbers) | sort | group_by(. / 86400 | floor) | .[-16:] | map(first, last) | unique;

# If most backups are made at a usual time of day, leave out the others: somebody made them by hand.
def backup_scheduled: . as $times
  | map(. as $time | select([$times[] | select((. - $time | fabs + 5400) % 86400 <= 10800)] | length >= 3))
  | if length * 3 >= ($times | length) * 2 then . else $times end;

# The next two functions take the ages of a series' backups, in whole days before the newest.
#
# For a job that runs on certain weekdays, return the days until the next of them. Retention leaves
# one backup a week of any job, so two weekdays must have recurred, or there must be a working week.
def backup_weekday_pause($ends_on_friday): (map(select(. < 21) % 7) | group_by(.)) as $weekdays
  | select(($weekdays | map(select(length > 1)) | length >= 2)
      or (.[:5] == [0, 1, 2, 3, 4] and (.[5] == 7 or (length == 5 and $ends_on_friday))))
  | 7 - $weekdays[-1][0];

# For any other job, return the shortest recent gap, because retention and failures only make gaps
# longer. If only the newest gap is short, retention has hidden the schedule, which counts as daily.
# Months differ in length, and so do their halves and the gaps between their first Sundays.
def backup_even_pause: .[:5] | backup_gaps
  | if length == 0 then 1
    elif min >= 28 and min <= 35 then (if all(.[]; . % 7 == 0) then 35 else 31 end)
    elif length < 3 and unique != [7] then 1
    elif .[0] < (.[1:] | min // 0) * 0.8 then 1
    elif min >= 13 and max <= 17 and min != max then 17
    else [min, 92] | min end;

# From the sorted times of a series, work out how many days after the newest backup the next is due.
# Most series have a backup for each of the last eight days, and need no closer look.
def backup_pause:
  def ages: last as $newest | map(($newest - .) / 86400 + 0.25 | floor) | unique;
  if ages[7] == 7 then 1
  else backup_scheduled | ((last // 0) / 86400 % 7 == 1) as $ends_on_friday
    | ages | backup_weekday_pause($ends_on_friday) // backup_even_pause end;

# ---- sizes ----

# The median of the sizes that a series remembers.
def backup_usual_size: .good // [] | sort | .[(length - 1) / 2 | floor] // 0;

# Update the memory {good, from, to, small_since} with a sorted list of backups. `good` has the last
# five sizes that raised no alarm, so small backups never become the norm. `from` and `to` are the
# times of the backups that it has seen. A `partial` size is only a lower bound.
def backup_sizes($memory): (last.at // 0) as $newest
  | map(select(.size > 0 and .problem == null and .at > $newest - 366 * 86400)) as $measured
  | (if $measured != [] and $measured[0].at < $memory.from and $memory.small_since == null then null else $memory end) as $start
  | reduce ($measured[] | select(.at > $start.to or .at == $newest)) as $backup ($start;
      if backup_usual_size | . >= 16384 and $backup.size < . / 3 then
        .small_since = (if $backup.partial then null else .small_since // $backup.at end)
      elif $backup.at == .to then del(.small_since)
      else del(.small_since) | .good = (.good + [$backup.size])[-5:] end
      | .from = (.from // $backup.at) | .to = $backup.at);

# The name of the item for a drop in size. It has a date, so that an exception accepts only this drop.
def backup_drop_name: "size of \(.row // .name) since \(.sizes.small_since | todate[:10])";

# ---- series ----

# Turn {name, backups: [{at, size, partial, problem}]} into the facts of a series. These keys are optional:
#   repository, row  where the series is, and the name of its item
#   hours, pause     the age that the operator allows, or the days until a known schedule runs again
#   sized            true if the host was asked to measure the backups
#   running          true if a backup is being made
# $before is the previous facts, $hours the least age to allow, and $excepted the items with a lasting
# exception. `seen` remembers the hours of earlier backups, so that pruning cannot change the schedule.
# A series in a repository stays empty until a newer backup has been measured.
def backup_series($before; $hours; $excepted): . as $series
  | [$before | .series[]?, .unlisted[]? | select(.name == $series.name and .repository == $series.repository)][0] as $old
  | (.backups | sort_by(.at)) as $backups
  | del(.backups, .hours, .pause, .sized) + ($backups | last // $old | {newest: (.at // .newest), size: (if .partial then null else .size end), problem})
  | .newest as $newest
  | if .size == null and $old.size == 0 and ($backups[-1].partial | not) and .repository then .size = 0 else . end
  | .unmeasured = ($series.sized and $backups != [] and $backups[-1].size == null)
  | .days = ($backups | map(.at) | backup_days)
  | (.days + [$old.seen[]? * 3600 | select(. <= $newest)] | map(. - . % 3600) | backup_days) as $times
  | .seen = ($times | map(. / 3600))
  | .limit = 3600 * ($series.hours // ([$hours, ($series.pause // ($times | backup_pause) | select(. > 1) * 24 + 6)] | max))
  | .sizes = ($backups | backup_sizes($old.sizes))
  | if .sizes.small_since and (backup_drop_name | one_of($excepted)) then
      .sizes = {good: [.size, .size, .size], from: 0, to: .newest}
    else . end
  | .retired = (.row // .name | one_of($excepted))
  | with_entries(select(.value));

# Place a series in a repository, which is the result of a command for one of the entries $all.
def backup_in($repository; $all): .repository = $repository.name
  | .hours = (($repository.item | objects | .hours | numbers) // null)
  | if ($all | length) > 1 then .row = "\(.name) in \(.repository)" else . end;

# Complete facts that have `series`. While a repository shows no series, `unlisted` keeps what was
# known of it. Facts that are too large are not stored, so large ones lose their least important parts.
def backup_facts($before): [.series[].repository] as $listed
  | .unlisted = [$before | .series[]?, .unlisted[]? | select(.repository | one_of($listed) | not) | del(.days)]
  | reduce ("days", "seen") as $key (.; if (tojson | length) > 60000 then .series |= map(del(.[$key])) else . end);

# Read the lines "ID BYTES whole|partial" of opsdeck-backup's `sizes` into a map from IDs to {size, partial}.
def backup_measured:
  [.value[]? | words | select(length == 3) | {name: .[0], size: (.[1] | num), partial: (.[2] != "whole")}] | by_name(del(.name));

# ---- verdicts ----

# Judge a series of backups by the time of the newest one.
def backup_age($newest; $limit; $now):
  if $newest == null then unknown("the newest has no readable date")
  elif $now - $newest > $limit then crit("newest is from \($newest | todate), more than \($limit | age_text) ago") + {last: $newest, late: 1}
  elif $newest > $now + 3600 then warn("newest is from the future, \($newest | todate): check the clocks")
  else ok("newest is from \($newest | todate)") + {last: $newest} end;

# Judge a series by its newest backup. While the next one is being made, it may be 12 hours late.
def backup_verdict($now): (.running and $now - (.newest // 0) <= .limit + 43200) as $excused
  | backup_age(.newest; if $excused then infinite else .limit end; $now) as $age
  | if .problem then crit(.problem)
    elif $age.state == "ok" and .size == 0 then crit("the newest backup is empty: is everything mounted?")
    else $age end;

# The items of a series: its row with the given {state, text}, and what else is wrong with it.
def backup_rows($verdict): (.row // .name) as $name
  | {name: $name, last: .newest, days, size, hidden: {repository, late: $verdict.late}} + ($verdict | del(.late)),
    (select($verdict.state != "crit" and .sizes.small_since) | {name: backup_drop_name}
     + warn("\(if .size then "only \(.size | bytes_text)" else "much smaller" end), down from \(.sizes | backup_usual_size | bytes_text)")),
    (select($verdict.state == "ok" and .retired and (.running | not)) | {name: "exception for \($name)"}
     + warn("the series has good backups again: remove the exception, which would hide its next failure"));

# The row of a series in a repository is not simply ok if its newest backup might be empty.
def backup_doubt($series):
  if .state == "ok" and $series.unmeasured and ($series.running | not) then
    . + suggestion("\(.text), but may be empty: its size could not be measured")
  else . end;

# The items for facts with `series`. One that ended a year before the others is not urgent.
def backup_items($now): ([.series[].newest] | max) as $latest
  | .series[] | . as $series
  | backup_rows(if .newest and .newest < ([$latest, $now] | min) - 366 * 86400 then
      warn("ended on \(.newest | todate[:10]): if that was intended, add an exception")
    else backup_verdict($now) end)
  | backup_doubt($series);

# The time of the newest backup of the series that has waited longest and is not retired. It is null
# if one of them is useless, so that no change relies on it.
def backup_oldest: [.series[] | select(.retired | not) | if .problem or .size == 0 then null else .newest end] | min;

# The end of the summary if all is well.
def backup_all_fresh: "the newest of each less than \([.series[].limit] | max | age_text) old";

# For valid_until: when the next series becomes late.
def backup_next_due($now): [.series[] | .limit + 1 + .newest] | next_time($now; 900);

# The maximum backup age, in seconds, for an entry of `each`.
def backup_limit($hours): ((.item | objects | .hours) // $hours) * 3600;

# True for the name of a container in the copy that a drill has started.
def is_drill: . // "" | startswith("opsdeck-drill-");

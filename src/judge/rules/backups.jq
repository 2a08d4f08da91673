# Judge a series of backups by the time of the newest one.
def backup_age($newest; $limit; $now):
  if $newest == null then unknown("the newest has no readable date")
  elif $now - $newest > $limit then crit("newest is from \($newest | todate), more than \($limit | age_text) ago") + {last: $newest}
  elif $newest > $now + 3600 then warn("newest is from the future, \($newest | todate): check the clocks")
  else ok("newest is from \($newest | todate)") + {last: $newest} end;
# Shorten a list of epoch seconds for a column of days. The first and last of each day in UTC show the days of any zone.
def backup_days: map(numbers) | sort | group_by(. / 86400 | floor) | .[-16:] | map(first, last) | unique;
# The items of one of the repositories $all, {name, problem}: its problem, if any, and those of its series.
def backup_items($all; series): .name as $repository
  | ({name} + (.problem | values)), (series | if ($all | length) > 1 then .name += " in \($repository)" else . end);
# From the times of a series, the seconds that its newest backup may be old: the hours of the repository's entry, if it has any.
# Otherwise $hours, or for a series that skips days, the shortest of its last four gaps in whole days, plus two hours. The shortest
# counts, because retention thins out old backups. A gap of four weeks or more stands for the longest month.
def backup_series_limit($entry; $hours): (map(numbers) | sort | .[-5:]) as $times
  | (if ($times | length) < 4 then 0 else [range(1; $times | length) | $times[.] - $times[. - 1]] | min end) as $gap
  | ($entry | objects | .hours | numbers | . * 3600)
    // if $gap < 1.5 * 86400 then $hours * 3600
       else [$hours * 3600, (if $gap > 27 * 86400 then 31 else $gap / 86400 | round end) * 86400 + 7200] | max end;
# The seconds that the backups of an entry of `each` may be old.
def backup_limit($hours): ((.item | objects | .hours) // $hours) * 3600;

# Judge a series of backups by the time of the newest one.
def backup_age($newest; $limit; $now):
  if $newest == null then unknown("the newest has no readable date")
  elif $now - $newest > $limit then crit("newest is from \($newest | todate), more than \($limit | age_text) ago") + {last: $newest}
  elif $newest > $now + 3600 then warn("newest is from the future, \($newest | todate): check the clocks")
  else ok("newest is from \($newest | todate)") + {last: $newest} end;
# Reduce backup times to the first and last of each UTC day, which is enough for any time zone.
def backup_days: map(numbers) | sort | group_by(. / 86400 | floor) | .[-16:] | map(first, last) | unique;
# The items of one of the repositories $all, {name, problem}: its problem, if any, and those of its series.
def backup_items($all; series): .name as $repository
  | ({name} + (.problem | values)), (series | if ($all | length) > 1 then .name += " in \($repository)" else . end);
# Add `pause` and `limit`, in seconds, to a series {name, newest} with backups at $times. $before
# has the series of the previous sweep. The pause is the shortest of the last four gaps, in whole
# days; four weeks or more stand for the longest month. Retention thins out old backups, so the
# shortest gap counts, and the pause can only grow with a new backup. The limit is the hours of the
# repository's $entry, if it has any. Otherwise it is $hours, or for a series that skips days, its
# pause and two hours.
def with_backup_limit($times; $before; $entry; $hours): . as $series
  | ($times | map(numbers) | sort | .[-5:]
     | if length < 4 then 0 else [range(1; length) as $i | .[$i] - .[$i - 1]] | min / 86400 | round end
     | if . >= 28 then 31 else . end) as $days
  | .pause = ([$days * 86400, ($before[] | select(.name == $series.name and .newest == $series.newest) | .pause | numbers)] | min)
  | .limit = (($entry | objects | .hours | numbers | . * 3600) // ([$hours * 3600, (.pause | select(. > 86400) + 7200)] | max));
# The maximum backup age, in seconds, for an entry of `each`.
def backup_limit($hours): ((.item | objects | .hours) // $hours) * 3600;

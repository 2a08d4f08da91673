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
# The seconds that the backups of an entry of `each` may be old.
def backup_limit($hours): ((.item | objects | .hours) // $hours) * 3600;

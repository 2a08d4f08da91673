# Scheduled jobs, for the checks timers and jobs.

# Judge a job that has been running since $since, and is due about every $period seconds.
def running_job($since; $period; $now):
  (if $period == null then infinite elif $period <= 3600 then [60 * $period, 6 * 3600] | min
   elif $period <= 86400 then 26 * 3600 elif $period <= 7 * 86400 then 3 * 86400 else 7 * 86400 end) as $limit
  | if $now - $since > $limit then warn("hangs: running since \($since | todate), for more than \($limit | age_text)")
    else ok("running") end;

# Say whether the contents of a job's backups are checked. Where a job writes is not known, since scripts are not read.
def contents_note($job; $all):
  [$all.dump_dirs | list[] | (objects | .name), strings] as $directories
  | if $directories == [] or ($job.backup | IN("script", "tar", "pg_dump", "pg_dumpall", "mysqldump", "mariadb-dump") | not) then "contents not checked"
    elif ($directories | length) == 1 then "what it writes to \($directories[0]) is checked"
    else "what it writes to a declared dump directory is checked" end;

# Move the item of a backup job to the table backups, unless its account has declared a repository for it, which has
# rows of its own there. The job is a suggestion until it is known to work.
def as_backup_job($job; $all):
  def is_declared($tool): any($all["\($tool)_repos"] | list[] | objects // {};
    (.user // "root") == $job.account
    and ($job.backup == $tool or (.env_file // "" | endswith("/\($job.program)", "/\($job.backup)/config.yaml"))));
  if $job.backup == null or is_declared("restic") or is_declared("borg") then .
  else . + {view: "backups", by: $job.backup}
    | if .state == "ok" and .last == null then .state = "suggestion" else . end
    | if .state == "warn" then . else .text += "; \(contents_note($job; $all))" end end;

# Convert a time like "Sun 2026-11-22 06:00:19 UTC" to epoch seconds, and anything else to null.
def unit_time: . // "" | words | if length == 4 then "\(.[1])T\(.[2])Z" | epoch else null end;

# Return roughly the seconds between two runs for "{ OnCalendar=Mon *-*-* 03:00:00 ; ... }", and nothing for a single date.
def calendar_period:
  def step: if . == "*" then 1 else split("/")[1] // "60" | num end;
  def repeats: any(contains("*", "/", ",", ".."); .);
  capture("=(?<weekdays>[A-Z][^ ]* )?(?<date>[^ ]+) (?<hour>[^:]+):(?<minute>[^:]+):(?<second>[^ ]+)")
  | select(.date | repeats)
  | if .second | repeats then .second | step
    elif .minute | repeats then 60 * (.minute | step // 60)
    elif .hour == "*" then 3600
    elif .date | endswith("*") | not then 31 * 86400
    elif .weekdays != null and (.weekdays | repeats | not) then 7 * 86400
    else 86400 end;

# Return the same for "{ OnUnitActiveUSec=1h 30min ; ... }", and nothing for a time after the boot.
def monotonic_period:
  {s: 1, min: 60, h: 3600, d: 86400, w: 604800, month: 2629800, y: 31557600} as $seconds_in
  | select(contains("OnUnit")) | split(";")[0]
  | [scan("([0-9]+)([a-z]+)") as [$count, $unit] | ($count | tonumber) * ($seconds_in[$unit] // 0)] | add;

# systemd forgets results at a reboot. Give a timer's item its entry in $failures, unless the timer has run since.
def keep_failure($service; $failures):
  $failures[.name] as $known
  | if .failed then .failure = {text, last}
    elif $known == null or ($service.InactiveExitTimestamp | unit_time) != null or .last > ($known.last // 0) + 5 then .
    elif .state == "ok" then . + $known + {state: "warn", failed: true, failure: $known}
    else .failure = $known end;

# Return the $failures for the next judgement, from a list of items. Those in $unseen are kept if they have no item.
def known_failures($unseen): $unseen + (map({key: .name, value: .failure}) | from_entries) | with_entries(select(.value));

# Judge a timer by what `systemctl show` says about it and its $service. The result is {state, text, last, failed}.
def timer_result($service; $now):
  def fails($test): .["\($test)Result"] == "no" and (.["\($test)Timestamp"] | unit_time) != null;
  ([(.TimersCalendar | list[] | calendar_period), (.TimersMonotonic | list[] | monotonic_period) | values] | min) as $period
  | (.LastTriggerUSec | unit_time) as $triggered
  | (.InactiveExitTimestamp | unit_time) as $activated
  | ($service.InactiveExitTimestamp | unit_time) as $started
# Packages bring timers that have nothing to do on most hosts.
  | ($service.backup != null or (.FragmentPath // "" | ltrimstr("/usr") | startswith("/lib/") | not)) as $is_wanted
  | def idle($text): if $is_wanted then warn($text) else ok($text) end;
  {last: ($triggered // $started)}
  + if .ActiveState != "active" then
      if fails("Condition") then ok("not active, because its condition is not met")
      elif $activated == null then idle("never runs: the timer is enabled, but was not started")
      else suggestion("the timer was stopped") end
    elif $service.LoadState | IN("not-found", "masked", "bad-setting", "error") then
      idle("never runs: its service is \($service.LoadState)")
    elif $service.ActiveState == "failed" then {failed: true}
      + warn("the last run failed (\($service | if .Result == "exit-code" then "exit status \(.ExecMainStatus)" else .Result end))")
    elif $service.SubState == "exited" and $period != null then
      idle("never runs again: remove RemainAfterExit from its service, and stop that")
    elif $service.ActiveState == "active" and ($service.Restart == "always" or ($service.Type | IN("notify", "forking", "dbus"))) then
      ok("its daemon is running")
    elif $service.SubState != "exited" and (.SubState == "running" or ($service.ActiveState | IN("activating", "active"))) then
      running_job([$started, $triggered] | max // $now; $period; $now)
    elif .SubState == "elapsed" and $period != null then idle("never runs: its schedule has no next time")
    elif (.NextElapseUSecRealtime | unit_time // $now) < $now - 3600 then
      warn("overdue: it was due at \(.NextElapseUSecRealtime | unit_time | todate)")
    elif $service | fails("Condition") or .Result == "exec-condition" then
      "skipped, because a condition of its service is not met"
      | if $service.backup != null then warn(.) elif $is_wanted then suggestion(.) else ok(.) end
    elif $service | fails("Assert") then warn("did not start, because an assertion of its service failed")
# A service does not fail if a unit that it requires does. A persistent timer also remembers triggers of earlier boots.
    elif $service.ActiveState == "inactive" and $activated != null and $triggered > $activated and $triggered - 5 > $started then
      warn("did not start when it was due: check the units that its service requires")
    elif $started != null then ok("succeeded")
    else ok("no result since the boot") end;

title: Results of jobs
about: >
  Cron jobs and users' timers that fail, hang, were not started on schedule, or can never run. The check timers does the same
  for the system's timers. A job that looks like a backup has a row in the table backups. Results of cron jobs need the cron
  of Debian, the journal, and cron's option -L 15, which the enrolment turns on. A job that runs more than once an hour must
  fail twice in a row. The scripts in a directory like /etc/cron.daily share one result. The results of anacron's jobs are read while cron runs.
system: cron and systemd timers
list: 1
applies: {tags: [linux]}
every: 15m
commands:
  cron:
    argv: [/usr/local/lib/opsdeck/opsdeck-jobs, cron]
    sudo: true
    present: /usr/bin/perl
    timeout: 20s
    cap: 1M
    read: {type: fields, separator: "=", blocks: true, empty: true}
  users:
    argv: [/usr/local/lib/opsdeck/opsdeck-jobs, user-timers]
    sudo: true
    present: /usr/bin/perl
    timeout: 25s
    cap: 1M
    read: {type: fields, separator: "=", blocks: true, empty: true}
facts: |
  def short_path: ltrimstr("/etc/") | ltrimstr("/var/spool/cron/");
  # The level is the argument of cron's option -L, in which 1 stands for starts and 4 for failures.
  def logs_results: .level | IN("5", "7", "13", "15");
  def is_anacron_job: .file == "/etc/anacrontab";
  def is_failure: IN(null, "0", "unknown") | not;
  def explain_status: "exit status \(.)" + ({"126": ", cannot execute", "127": ", command not found", "137": ", killed"}[.] // "");
  # The last two known results, newest first, and a "0" if the job has succeeded before those.
  def results: .results // "" | words - ["unknown"];
  def last_end_is_unknown: .results // "" | startswith("unknown");
  def has_failed_twice: results | all(.[0], .[1]; is_failure);
  def has_succeeded: results | holds("0");
  # The jobs of packages often have nothing to do, and stay behind when their package is removed.
  def is_wanted: .packaged == null or has_succeeded;
  # A test before a command exits with 1 if there is nothing to do, but so does a command that fails.
  def had_nothing_to_do:
    if results[0] != "1" or .guard == null then false
    elif (.guard | IN("date", "filter")) or (has_succeeded | not) then true
    elif .backup != null and has_failed_twice then false
    else .guard == "varying" or .packaged != null end;

  def judge_failure:
    "the last \(if last_end_is_unknown then "known " else "" end)run failed (\(results[0] | explain_status))" as $text
    | if had_nothing_to_do then "exit status 1, which can mean that it had nothing to do" as $doubt
        | if .backup != null then suggestion($doubt) else ok($doubt) end
      elif (.period | num // 3600) < 3600 and (has_failed_twice | not) then ok("\($text), but only once")
      elif .obstacle != null and (is_wanted | not) then suggestion($text)
      else warn($text) end;

  # A frequent job that takes a lock and has never ended may be there to keep a daemon running.
  def judge_running: running_job(.running | num; .period | num; $now) as $run
    | if $run.state != "ok" and .single != null and .backup == null and (.period | num) < 3600 and (has_succeeded | not)
      then suggestion("does not end: if it is a daemon, make it a service") else $run end;

  def judge_cron_job($daemon):
    def no_result($why): "result unknown: \($why)" as $text | if .backup != null then suggestion($text) else ok($text) end;
    if is_anacron_job and .missed != null then warn("overdue: anacron has not run it, though it was due on \(.missed | num | todate[:10])")
    elif is_anacron_job and $daemon.state != "running" then no_result("anacron's log is read only while Debian's cron runs")
    elif $daemon.state | IN("stopped", "missing") then
      if .backup != null then warn("never runs: cron is \($daemon.state)") else ok("cron is \($daemon.state)") end
    elif .obstacle != null and is_wanted then warn("never runs: \(.obstacle)")
    elif .type == "script" then no_result("it runs together with the other scripts of its directory")
    elif $daemon.state == "other" then no_result("the log of this cron is not read")
    elif .missed != null then warn("overdue: cron did not start it at \(.missed | num | todate)")
    elif .running != null and judge_running.state != "ok" then judge_running
    elif results[0] | is_failure then judge_failure
    elif .running != null then judge_running
    elif $daemon | logs_results | not then no_result("cron does not log it") + {fix: "log-cron-results"}
    elif last_end_is_unknown then no_result("the end of its last run was not logged")
    elif results[0] == "0" and .doubt != null then no_result(.doubt)
    elif results[0] == "0" then ok("succeeded")
    else ok("no run was logged yet") end;

  # One row says what is wrong with cron itself, provided that somebody has given it a job.
  def judge_daemon:
    if .state | IN("stopped", "missing") then warn("it is \(.state), so its jobs do not run")
    elif .state == "other" then suggestion("results are unknown: only Debian's cron under systemd logs them")
    elif logs_results | not then suggestion("results are unknown: cron does not log them") + {fix: "log-cron-results"}
    elif .logged == null then suggestion("results are unknown: the journal has no messages of cron")
    else null end;

  # A user's manager runs only during logins, unless the account lingers. That is usual on a desktop.
  def judge_user_timer($service):
    (if .ActiveState != null then timer_result($service; $now) else null end) as $result
    | "runs only while \(.account) is logged in: run loginctl enable-linger \(.account)" as $advice
    | if .lingers != null then $result // warn("never runs: the systemd of \(.account) is not running")
      elif $result.state == "warn" then $result
      elif $service.backup != null then warn($advice)
      else suggestion($advice) end;

  def user_timers: group_by(.account)[] | INDEX(.Id) as $units
    | .[] | select((.Id // "" | endswith(".timer")) and (.ActiveState == "active" or .UnitFileState == "enabled"))
    # Leave out transient timers, such as podman's health checks, and those that packages start at each login.
    | select(.UnitFileState != "transient" and (.lingers != null or (.FragmentPath // "" | startswith("/usr/") | not)))
    | . as $timer | $units[.Unit // ""] as $service
    # The account has chosen these values, and must not be able to make the whole check fail.
    | {name: "\(.Id) (\(.account))", account} + [try judge_user_timer($service) catch unknown("its state cannot be read")][0]
    | [try keep_failure($service; $previous.failures) catch null][0] // .
    | as_backup_job($timer + {backup: $service.backup}; $params);

  def number_duplicates: group_by(.name)[] | to_entries[] | .value + if .key > 0 then {name: "\(.value.name) #\(.key + 1)"} else {} end;

  def cron_item($daemon): . as $job
    | (if .type == "script" then .file | short_path else "\(.program) (\(.file | short_path))" end) as $name
    | {name: $name, account, last: (.last | num)} + judge_cron_job($daemon)
    | as_backup_job($job; $params);

  # A gap is something that could not be read. It is serious if it may hide an alarm.
  def gap_item: {name} + if .serious != null then unknown(.why) else suggestion("not watched: \(.why)") end;

  [.cron.value, .users.value | list[]] as $records
  | def records(types): $records | map(select(.type | IN(types)));
  records("daemon")[0] as $daemon
  | records("cron", "script") as $cron
  | [records("unit") | user_timers] as $timers
  | [records("gap")[] | gap_item] as $gaps
  | (.users.value == null or any($gaps[]; .state == "unknown")) as $is_incomplete
  | {jobs: [($cron | map(cron_item($daemon))) + $timers | number_duplicates | del(.failed, .failure)],
     notes: [(select(any($cron[]; .packaged == null and (is_anacron_job | not))) | $daemon | judge_daemon | named("cron")), $gaps[]],
     failures: ($timers | known_failures(if $is_incomplete then $previous.failures else {} end))}
items: |
  # Root's problems come first, so that no other account can crowd them out.
  .notes + (.jobs | sort_by(.state == "ok", .account != "root") | first_items(300))
ok: '"\(.jobs | length | count_text("job"; "jobs")), no failure is known"'
columns:
  - {name: account, position: 10, help: the account that runs the job}
  - {name: last, unit: time, view: [jobs, backups], position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: by, view: backups, position: 35, help: what makes the backups}
  - {name: fix, position: 90, help: what the key p proposes}
steps:
  - {command: [/usr/local/lib/opsdeck/opsdeck-jobs, "{fix}"], do: run}
detect: {paths: [/usr/bin/perl]}

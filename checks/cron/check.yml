title: Cron jobs
about: >
  The cron jobs of the system and its users, compared with refs/HOST/cron: /etc/crontab, /etc/cron.d,
  /etc/anacrontab, the users' crontabs, and the names of the scripts in /etc/cron.daily and the like
  (/etc/periodic on Alpine). For a link, the name of its target is compared, but not the content.
  Variables that can change what a job runs are compared too; of those that could be secret, only the names.
  The jobs of at(1) are not compared. Warns about files in /etc/cron.d that cron ignores because of their name.
system: cron
list: 1
applies: {tags: [linux]}
every: 15m
commands:
  tables:
    argv: [/usr/bin/grep, -ar, ".", /etc/crontab, /etc/cron.d, /etc/anacrontab, /var/spool/cron, /etc/crontabs]
    sudo: true
    exits: [0, 1, 2]
    cap: 1M
    read: lines
  scripts:
    argv: [/usr/bin/find, /etc/cron.hourly, /etc/cron.daily, /etc/cron.weekly, /etc/cron.monthly, /etc/periodic,
      -type, f]
    exits: [0, 1]
    optional: true
    read: {type: lines, empty: true}
  links:
    script: links.sh
    optional: true
    read: {type: lines, empty: true}
facts: |
  def has_schedule: .[:1] as $first | "0123456789*@~-" | contains($first);
  # The scripts of at(1) and their output, and BusyBox's list of changed crontabs.
  def is_other_spool: any(startswith("/var/spool/cron/atjobs/", "/var/spool/cron/atspool/"); .)
    or IN("/etc/crontabs/cron.update", "/var/spool/cron/crontabs/cron.update");
  # A line that is not recognised counts as a job: redaction may have replaced its schedule.
  def kind: if .line == "" or (.line | startswith("#")) then null
    elif .line | has_schedule then "job"
    elif .file | is_other_spool then null
    elif .line | split("=") | length > 1 and (.[0] | words | length) == 1 then "variable"
    else "job" end;
  # cron takes a NUL byte for the end of a line, but grep does not repeat the file's name after it.
  def with_file: if startswith("/") then . else "(after a NUL byte):\(.)" end;
  def is_usual: (.name | IN("MAILTO", "MAILFROM", "LOGNAME", "RANDOM_DELAY", "START_HOURS_RANGE"))
    or ("\(.name)=\(.value)" | IN("SHELL=/bin/sh", "SHELL=/bin/bash", "HOME=/root", "HOME=/"))
    or (.name == "PATH" and .value != "" and (.value | split(":")
        | all(ltrimstr("/usr") | ltrimstr("/local") | IN("/bin", "/sbin", "/lib/sysstat"))));
  def chooses_code: IN("SHELL", "HOME") or startswith("LD_") or any(endswith("PATH", "ENV", "LIB"); .);
  def variable: select(kind == "variable")
    | . + (.line | split("=") | {name: .[0], value: (.[1:] | join("="))}
           | map_values(words | join(" ") | ltrimstr("\"") | rtrimstr("\"")))
    | select(is_usual | not) | "\(.file) \(.name)=\(if .name | chooses_code then .value else "..." end)";
  [.tables.value // [] | .[] | with_file | split(":") | {file: .[0], line: (.[1:] | join(":") | words | join(" "))}
   | select(.file | (endswith("/.placeholder") or contains("/.SEQ")) | not)] as $lines
  | {jobs: [$lines[] | select(kind == "job")],
     variables: [$lines[] | variable],
     scripts: [.scripts.value // [] | .[] | select(endswith("/.placeholder") | not)],
     links: (.links.value | list),
     ignored: [$lines[].file, (.links.value | list[] | split(" -> ")[0]) | select(startswith("/etc/cron.d/"))
               | select(.[12:] | contains(".") or endswith("~"))] | unique,
     unread: [.tables.stderr, .scripts.stderr, .links.stderr | lines[] | select(contains("ermission denied"))]}
rules:
  - when: .unread != []
    state: unknown
    say: '"some crontabs could not be read: \(.unread[0])"'
  - when: .ignored != []
    state: warn
    say: '"cron ignores \(.ignored | join(", ")): rename it without . and ~"'
ok: >
  "\(.jobs | length | count_text("job"; "jobs")) and "
  + "\(.scripts | length | count_text("script"; "scripts")), as in the reference"
metrics:
  - {name: jobs, unit: count, value: .jobs | length}
baseline:
  type: lines
  from: >
    [(.jobs[] | "\(.file) \(.line)"), .variables[], (.scripts[] | "script \(.)"), (.links[] | "link \(.)")] | unique
  follows:
    "file * /etc/cron*": "*"
    "file * /etc/anacrontab": "*"
    "file * /etc/periodic/*": "*"
    "file * /var/spool/cron/*": "*"
    "package * *": "/etc/cron.*/{name}*"
detect: {paths: [/etc/crontab, /etc/cron.d, /etc/crontabs]}

# src/judge/rules/ has the jq that checks share; opsdeck-check(5) describes it. This file has the basics, and
# the others the rules for one subject each. The build joins them into one line of C (judge/rules/prelude.inc),
# so that line numbers in error messages match the check.

# ---- text ----
def words: def blank($c): if contains($c) then split($c) | join(" ") else . end;
  blank("\t") | blank("\n") | blank("\r") | split(" ") - [""];
def trim: if type != "string" then . else explode | until(length == 0 or .[0] > 32; .[1:])
  | until(length == 0 or .[-1] > 32; .[:-1]) | implode end;
def lines: if type == "string" then split("\n") else . end;
def num: if type == "number" then . else (try tonumber catch null) end;
def list: if type == "array" then . elif . == null then [] else [.] end;
def holds($x): [.[]] | . - [$x] != .;
# The value of "KEY: value" in a list of lines.
def field($key): [.[] | select(startswith($key + ":")) | .[($key | length) + 1:] | trim] | first;
def round1: (. * 10 | round) / 10;
def percent: "\(. * 100 | round)%";
def bytes_text: if . >= 1099511627776 then "\(. / 1099511627776 | round1) TiB"
  elif . >= 1073741824 then "\(. / 1073741824 | round1) GiB"
  elif . >= 1048576 then "\(. / 1048576 | round1) MiB"
  else "\(. / 1024 | round1) KiB" end;
def age_text: if . < 120 then "\(. | floor) s" elif . < 7200 then "\(. / 60 | floor) min"
  elif . < 172800 then "\(. / 3600 | floor) h" else "\(. / 86400 | floor) days" end;
# Joins a list of texts without those that are null or empty.
def join_nonempty($between): map(select(. != null and . != "")) | join($between);
def count_text($one; $many): "\(.) \(if . == 1 then $one else $many end)";
# ": TEXT", or nothing where there is no text: "degraded\(.message | after_colon)".
def after_colon: if . == null or . == "" then "" else ": \(tostring | .[:240])" end;

# ---- lists ----
# Like map, but null stays null: an unread list is not an empty one.
def map_unless_null(f): if . == null then null else map(f) end;

# ---- commands ----
# The errors of a find(1) that has missed something below $roots. They quote names that any account can choose, so
# only what is known to be harmless is left out. In an unprivileged container, lost+found belongs to the node's root.
def find_errors($roots): [.stderr | lines | list[] | ltrimstr("/usr/bin/") | select(startswith("find: "))
  | select(endswith(": No such file or directory") or startswith("find: File system loop detected") | not)]
  - [$roots[] | "find: '\(rtrimstr("/"))/lost+found': Permission denied"];

# ---- time ----
# RFC 3339 with any fraction and Z or an offset (+0100 too), to epoch seconds; null for anything else.
def epoch: . as $text | [try fromdateiso8601 catch try ($text | capture("^(?<at>[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2})([.][0-9]+)?(?<zone>Z|[+-][0-9]{2}:?[0-9]{2})$")
  | (.at + "Z" | fromdateiso8601) - (if .zone == "Z" then 0 else
    ((.zone[1:3] | tonumber) * 3600 + (.zone[-2:] | tonumber) * 60) * (if .zone[0:1] == "-" then -1 else 1 end) end))
  catch null][0];

# "Sun Nov  1 03:00:00 2026" and "Nov  1 03:00:00 2026 GMT" to epoch seconds; null for anything else.
def ctime: [try (words - ["GMT"] | .[-4:] | join(" ") | strptime("%b %d %H:%M:%S %Y") | mktime) catch null][0];

# The first future time of a list, but at most $within seconds from now. For valid_until.
def next_time($now; $within): map(select(. > $now)) + [$now + $within] | min;

# Turn a list of {at, text} into the hidden values from which the cockpit shows the last ten events of a host.
def events($most): map(select(.at != null)) | unique_by([-.at, .text])[:$most]
  | with_entries({key: "event\(.key)", value: {value: .value.at, text: .value.text[:200]}});
def events: events(10);

# ---- states ----
def worst: if any(.[]; . == "crit") then "crit" elif any(.[]; . == "warn") then "warn"
  elif any(.[]; . == "unknown") then "unknown" else "ok" end;
# The first $count items of a list, and one that stands for the rest.
def first_items($count): .[:$count] + [.[$count:] | select(. != [])
  | {name: "more", state: (map(.state) | worst), in_summary: true, hidden: {unfit: "start stop restart reload"},
     text: "\(length) more \(if length == 1 then "is" else "are" end) not listed; the raw output has them"}];
# The same, but those that are left out are never worse than those that are kept.
def worst_items($count): if length > $count then sort_by({crit: 0, warn: 1, unknown: 2}[.state] // 3) else . end | first_items($count);
# One number per item, as a metric: .disks | by_name(.wear / 100). An error gives null.
def by_name(figure): map({key: .name, value: (try figure catch null)}) | from_entries;
# State and text of an item: {name} + warn("degraded").
def ok($text): {state: "ok", text: $text};
def suggestion($text): {state: "suggestion", text: $text};
def warn($text): {state: "warn", text: $text};
def crit($text): {state: "crit", text: $text};
# Mark an item that fails because time has passed. No change is blamed for it.
def aged: . + {aged: true};
def unknown($text): {state: "unknown", text: $text};
# Turn a {state, text} into an item, and null into nothing: [.failure | named("gitea")]
def named($name): select(. != null) | {name: $name} + .;
# Combine a list of {state, text}: the worst state and all texts; ok($fine) if the list is empty.
def together($fine): if length == 0 then ok($fine) else {state: (map(.state) | worst), text: (map(.text) | join("; "))} end;
# True if fleet.yml sets the param, false if it has its default.
def is_set($all; $name): $all[$name] != null and ($all.opsdeck_defaults | list | holds($name) | not);
# True if a param (a word or a list of words) contains this name: .name | one_of($params.may_be_away)
def one_of($names): . as $name | $names | list | holds($name);
# The state that an alert's severity label stands for.
def severity_state: (. // "" | ascii_downcase) as $s
  | if ["critical", "crit", "page", "error", "high", "disaster", "emergency"] | holds($s) then "crit"
    elif ["info", "none", "informational", "debug"] | holds($s) then "ok" else "warn" end;

# ---- what is no longer listed ----
# Some faults only make a thing drop out of a list. Add `gone` to the facts: what `names` has given for earlier facts,
# but does not for these. A name is forgotten when it returns, or when its item has a lasting exception.
def remember_gone(names; $before; $excepted):
  .gone = (([$before | objects | (names)?, .gone[]?] | unique) - [names] | map(select("missing \(.)" | one_of($excepted) | not))[:50]);
# The items for `gone`. Use them only if the list could be read.
def gone_items($state):
  .gone[] | {name: "missing \(.)", $state, text: "it was there before; if it may be away, add an exception"};

# Add to the facts "retired": the containers that a change has stopped or removed, and that have not run since, with its id.
# Output from before a change can arrive after it, so a change is "heeded" only when its containers are down, or a minute later.
def remember_retired($changes; $running; $previous; $now):
  [$changes[]? | select(.id | IN($previous.heeded[]?) | not)] as $new
  | .retired = (($previous.retired // {}) + ([$new[] | {key: .containers[], value: .id}] | from_entries) | del(.[$running[]]))
  | .heeded = [$changes[]?.id] - [$new[] | select(.at > $now - 60 and .containers - $running != .containers).id]
  | del(.retired | select(. == {})) | del(.heeded | select(. == []));

# Definitions that every check may use; opsdeck-check(5) describes them. The build turns this file into
# one line of C (judge/compare/prelude.inc), so that line numbers in error messages match the check.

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
def percent: "\(. * 100 | round) %";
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

# ---- states ----
def worst: if any(.[]; . == "crit") then "crit" elif any(.[]; . == "warn") then "warn"
  elif any(.[]; . == "unknown") then "unknown" else "ok" end;
# One number per item, as a metric: .disks | by_name(.wear / 100). An error gives null.
def by_name(figure): map({key: .name, value: (try figure catch null)}) | from_entries;
# State and text of an item: {name} + warn("degraded").
def ok($text): {state: "ok", text: $text};
def warn($text): {state: "warn", text: $text};
def crit($text): {state: "crit", text: $text};
def unknown($text): {state: "unknown", text: $text};
# Turn a {state, text} into an item, and null into nothing: [.failure | named("gitea")]
def named($name): select(. != null) | {name: $name} + .;
# Combine a list of {state, text}: the worst state and all texts; ok($fine) if the list is empty.
def together($fine): if length == 0 then ok($fine) else {state: (map(.state) | worst), text: (map(.text) | join("; "))} end;
# Judge a series of backups by the time of the newest one.
def backup_age($newest; $limit; $now):
  if $newest == null then unknown("the newest has no readable date")
  elif $now - $newest > $limit then crit("newest is from \($newest | todate), more than \($limit | age_text) ago") + {backup_at: $newest}
  elif $newest > $now + 3600 then warn("newest is from the future, \($newest | todate): check the clocks")
  else ok("newest is from \($newest | todate)") + {backup_at: $newest} end;
# True if fleet.yml sets the param, false if it has its default.
def is_set($all; $name): $all[$name] != null and ($all.opsdeck_defaults | list | holds($name) | not);
# How many seconds before its end to report a certificate {starts, ends}. The param $name gives the days.
# Its default is limited to $share of the certificate's life, since a short-lived one is renewed late.
def certificate_limit($all; $name; $share): if is_set($all; $name) then $all[$name] * 86400
  else [$all[$name] * 86400, (if .starts != null and .ends != null then (.ends - .starts) * $share else empty end)] | min end;
# True if a param (a word or a list of words) contains this name: .name | one_of($params.may_be_away)
def one_of($names): . as $name | $names | list | holds($name);
# The state that an alert's severity label stands for.
def severity_state: (. // "" | ascii_downcase) as $s
  | if ["critical", "crit", "page", "error", "high", "disaster", "emergency"] | holds($s) then "crit"
    elif ["info", "none", "informational", "debug"] | holds($s) then "ok" else "warn" end;

# ---- answers of web services (read: http) ----
def body_object: .value.body | if type == "object" then . else null end;
# Null if the body passes `valid`, else {state, text}. The texts name the params
# NAME_curl_config and NAME_url.
def http_problem($name; valid):
  .value as $v | ($v.code // 0) as $code | ($v.error // "") as $error
  | if .status != "ran" then null
    elif $code == 401 or $code == 403 then
      unknown("access denied (HTTP \($code)): check the credentials in the curl config file (param \($name)_curl_config)")
    elif $code >= 500 then crit("the server answers HTTP \($code)")
    elif $code >= 300 then unknown("unexpected answer (HTTP \($code)): check the param \($name)_url")
    elif $error | contains("certificate") then
      unknown("its certificate is not trusted: add cacert to the curl config file (param \($name)_curl_config)")
    elif $error != "" then crit("no answer: \($error | ltrimstr("curl: ") | sub(" after [0-9]+ ms"; ""))")
    elif (try ($v.body | valid) catch false) then null
    else unknown("unexpected answer: check the param \($name)_url") end;
# Why curl got no answer, as {state, text}; null when it got one, whatever its HTTP status.
def curl_failure: .exit as $e
  | if $e == 0 or $e == 22 or .status != "ran" then null
    elif $e == 7 then crit("connection refused")
    elif $e == 28 then crit("request timed out")
    elif $e == 52 or $e == 56 then crit("the server closed the connection")
    elif $e == 6 then unknown("its host name cannot be resolved")
    elif $e == 60 then unknown("its certificate is not trusted: add cacert to the curl config file")
    else unknown(.value.error // "curl ended with \($e)" | .[:160]) end;

# ---- kubectl and similar tools, of which a host has one of several ----
# The first command of a list that succeeded, else the first that ran, else null.
def first_run: [.[] | select(.status == "ran")] | ([.[] | select(.exit == 0)] + .) | first;
def last_error: .stderr // "" | split("\n") | map(select(. != "")) | last // "exit status 1" | ltrimstr("error: ") | .[:240];
# The result of `kubectl get -o json` as {items, error}; one of the two is null.
def kubectl_list: first_run
  | if .exit == 0 and .value != [] then {items: .value.items, error: null}
    else {items: null, error: (if .exit == 1 then last_error else "kubectl printed nothing" end)} end;
# The condition of this type from a Kubernetes object's conditions, or null.
def condition($type): [.[]? | select(.type == $type)] | first;

title: HTTP endpoints
about: >
  For requests that the check services cannot make or judge: with a login or your own CA, or that must give a certain status,
  JSON value or response time. The host needs curl. For a plain URL or an expected text, use the param urls instead.
system: HTTP health endpoints
list: 5
applies: {tags: [http]}
every: 60s
params:
  http:
    type: list
    required: true
    help: the requests to send
    keys:
      url: {type: text, required: true, help: the address to request}
      status: {type: list, of: integer, default: 200, help: the acceptable status codes}
      path: {type: text, help: "a place in a JSON body, such as checks.db or items.0.state"}
      equals: {type: any, help: "the value at that place; if not set, it must be true"}
      contains: {type: text, help: a text that the body must contain}
      matches: {type: text, help: a regular expression that the body must match}
      seconds: {type: number, unit: seconds, help: warn if the answer takes longer}
      timeout: {type: integer, unit: seconds, default: 10, help: give up after this time}
      config: {type: text, default: /dev/null,
        help: "a curl config file on the host with headers, a login or a CA certificate"}
  tls_warn_days: {type: number, unit: days, default: 30,
    help: warn this long before a certificate expires; the default is limited to a quarter of its life}
  tls_crit_days: {type: number, unit: days, default: 7,
    help: critical this long before a certificate expires; the default is limited to an eighth of its life}
commands:
  answers:
    each: http
    argv: [/usr/bin/curl, -sS, --max-time, "{each.timeout}", -K, "{each.config}", -w, "\\n%{json}",
      "{each.url}"]
    exits: any
    timeout: 20s
    cap: 1M
    read: http
facts: |
  def place($path): reduce ($path | split("."))[] as $key (.;
    if type == "array" then .[$key | num] elif type == "object" then .[$key] else null end);
  # How an answer differs from what its params ask for, or null.
  def problem($want): ($want.status | list | map(num)) as $codes | (.body | place($want.path // "")) as $value
    | if .code == 0 then "no answer: \(.error | ltrimstr("curl: ") | sub(" after [0-9]+ (ms|milliseconds)"; ""))"
      elif .code | one_of($codes) | not then "HTTP \(.code) instead of \($codes | map(tostring) | join(" or "))"
      elif $want.path != null and .body == null then "the body is not JSON"
      elif $want.equals != null and ($value | tostring) != ($want.equals | tostring) then
        "\($want.path) is \($value | tojson) instead of \($want.equals | tojson)"
      elif $want.path != null and $want.equals == null and ($value | not) then "\($want.path) is \($value | tojson)"
      elif .text | contains($want.contains // "") | not then "the body does not contain \"\($want.contains)\""
      elif $want.matches != null and (.text | test($want.matches) | not) then "the body does not match \($want.matches)"
      else null end;
  {answers: [.answers.each[] | select(.status == "ran") | .item as $want | .value as $answer
    | {name, problem: ($answer | problem($want)), code: $answer.code, seconds: $answer.seconds, slow: $want.seconds,
       expires: $answer.expires}
    | ({starts: $answer.starts, ends: $answer.expires}
       | {warn: certificate_limit($params; "tls_warn_days"; 1 / 4),
          crit: certificate_limit($params; "tls_crit_days"; 1 / 8)}) + .]}
items: |
  def ends_within($seconds): .expires != null and .expires - $now < $seconds;
  [.answers[] | {name} +
    if .problem != null then crit(.problem)
    elif ends_within(0) then (crit("certificate expired on \(.expires | todate[:10])") | aged)
    elif ends_within(.crit) then (crit("certificate expires on \(.expires | todate[:10])") | aged)
    elif .slow != null and .seconds > .slow then warn("took longer than \(.slow) s")
    elif ends_within(.warn) then (warn("certificate expires on \(.expires | todate[:10])") | aged)
    else ok("HTTP \(.code)") end]
ok: '"\(.answers | length | count_text("endpoint answers as expected"; "endpoints answer as expected"))"'
metrics:
  - {name: time, unit: seconds, value: '[.answers[] | select(.problem == null)] | by_name(.seconds)'}
  - {name: certificate, unit: seconds, value: '.answers | by_name(.expires - $now)'}
valid_until: '[.answers[] | select(.expires != null) | .expires, .expires - .crit + 1, .expires - .warn + 1] | next_time($now; 86400)'

title: DNS resolvers
about: >
  Asks each DNS resolver the same questions: every one must answer, and all with the same records.
system: DNS resolvers
list: 1
applies: {tags: [dns]}
every: 60s
params:
  dns:
    type: list
    required: true
    help: the queries to send
    keys:
      server: {type: text, required: true, help: the server to ask}
      query: {type: text, required: true, help: the name to look up}
      type: {type: text, default: A, help: the record type}
      port: {type: integer, default: 53, help: the server's port}
      expect: {type: list, help: the records that the answer must have}
      status: {type: text, default: NOERROR, help: the expected status; NXDOMAIN if the name must not exist}
      compare: {type: bool, help: false if the resolvers may answer differently}
commands:
  replies:
    each: dns
    argv: [/usr/bin/dig, "@{each.server}", -p, "{each.port}", -q, "{each.query}", -t, "{each.type}",
      +time=2, +tries=2]
    exits: [0, 9]
    timeout: 15s
    read: {type: dig, empty: true}
facts: |
  def plain: ascii_downcase | rtrimstr(".");
  def problem: if .error then "no answer (\(.error))"
    elif .status != .wanted then "answers \(.status)"
    elif .wanted != "NOERROR" then null
    elif .data == [] and .records != [] then "has no \(.type) record, only \(.records[0].type)"
    elif .data == [] then "the answer has no records"
    elif .expect != [] and (.data | map(plain) | sort) != .expect then
      "answers \(.data | join(", ")), not \(.expect | join(", "))"
    else null end;
  [.replies.each[]? | select(.status == "ran") | .item.type as $type
   | .value[0] + {name, query: .item.query, type: $type, wanted: .item.status,
       expect: (.item.expect | list | map(plain) | sort), compare: (.item.compare != false)}
   | .data = ([.records[]? | select(.type == $type).data] | sort) | .problem = problem] as $answers
  | ($answers | map(select(.compare and .problem == null)) | group_by([.query, .type])) as $alike
  | {answers: [$answers[] | {name, query, type, status, ms, data, problem}],
     compared: ($alike | map(select(length > 1)) | length),
     differing: [$alike[] | select((map(.data) | unique | length) > 1)
       | "\(.[0].query) \(.[0].type) differs: \(map("\(.name) says \(.data | join(" "))") | join(", "))"]}
rules:
  - when: .differing != []
    state: warn
    say: .differing | join("; ")
items: |
  [.answers[] | {name} + if .problem then crit(.problem)
   else ok("\(.query) \(.type) \(if .data == [] then .status else .data | join(" ") end)") end]
ok: >
  (.answers | length | if . == 1 then "1 answer as expected" else "\(.) answers as expected" end)
  + (if .compared == 0 then ""
     else "; \(.compared | count_text("question"; "questions")) with the same answer everywhere" end)
metrics:
  - {name: answer, unit: seconds, value: .answers | by_name(.ms / 1000)}
detect: {script: detect.sh}

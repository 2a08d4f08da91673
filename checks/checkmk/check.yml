title: Checkmk agent
about: >
  Whether the Checkmk agent works, and the results of its local checks and MRPE plugins.
system: Checkmk
source: "Checkmk at 0b50c9d3c1e0: agent_based/local.py; at 1b0003c1c717: agent_based/mrpe.py"
list: 5
applies: {tags: [checkmk]}
every: 5m
commands:
  agent:
    argv: [/usr/bin/check_mk_agent]
    sudo: true
    timeout: 60s
    cap: 4M
    read: {type: sections, start: "<<<", end: ">>>"}
facts: |
  def state: {"0": "ok", "1": "warn", "2": "crit"}[.] // "unknown";
  # A level is "80", or "5:30" if the value may also be too low.
  def beyond($value): . // "" | split(":") | map(num) | $value < .[-2] or $value >= (.[-1] // infinite);
  def without_unit: sub("[^0-9.]+$"; "") | num;
  # "load=1.5;4;8|users=3": each metric is NAME=VALUE;WARN;CRIT.
  def by_levels: if . == "-" then "ok" elif contains("=") | not then "unknown" else
    [split("|")[] | split("=")[1] | split(";") | (.[0] | without_unit) as $value
     | if .[2] | beyond($value) then "crit" elif .[1] | beyond($value) then "warn" else "ok" end] | worst end;
  def uncached: if startswith("cached(") then split(") ")[1:] | join(") ") else . end;
  # STATE NAME METRICS TEXT. Names with blanks are quoted; with state P, the levels of the metrics decide.
  def local_check: uncached | [capture("^(?<state>.) (?<name>\"[^\"]*\"|'[^']*'|[^ ]+) +(?<metrics>[^ ]+) ?(?<text>.*)")]
    | .[0] // {state: "?", name: "local check", text: "cannot read its output"}
    | {name: (.name | gsub("[\"']"; "")), text,
       state: (if .state == "P" then .metrics | by_levels else .state | state end)};
  # (PLUGIN) NAME STATE TEXT|METRICS. The plugin is optional, and the byte 1 separates the lines of the text.
  def mrpe_check: uncached | split("\u0001")[0] | words | if .[0] | startswith("(") then .[1:] else . end
    | {name: (.[0] | split("%20") | join(" ")), state: (.[1] | state), text: (.[2:] | join(" ") | split("|")[0])};
  # The sections between <<<<HOST>>>> and <<<<>>>> are about another host.
  def own_sections: foreach .[] as $section (true;
    if $section.name | startswith("<") then $section.name == "<>" else . end;
    select(. and $section.name != "<>") | $section);
  [.agent.value | own_sections | {title: (.name | split(":")[0]), lines}] as $sections
  | def section($title): [$sections[] | select(.title == $title) | .lines[]];
  {noise: (section(null) | first),
   sections: ($sections | map(.title) | unique - [null] | length),
   version: (section("check_mk") | field("Version")), failed: (section("check_mk") | field("FailedPythonPlugins")),
   local: (section("local") | map(local_check)), mrpe: (section("mrpe") | map(mrpe_check))}
  | remember_gone((.local + .mrpe)[].name | select(. != "local check"); $previous; $params.opsdeck_excepted)
rules:
  - when: .version == null
    state: unknown
    say: '"the output has no check_mk section\(.noise | after_colon)"'
  - when: .version != null and .sections < 3
    state: warn
    say: '"the agent prints fewer than 3 sections: does it run as root?"'
  - when: (.failed // "") != ""
    state: warn
    say: '"failed plugins: \(.failed)"'
items: |
  .local + .mrpe + [select(.version) | gone_items("warn")]
ok: >
  "agent \(.version): \(.sections | count_text("section"; "sections"))"
  + (if .local == [] then "" else ", \(.local | length | count_text("local check"; "local checks")) ok" end)
metrics:
  - {name: sections, unit: count, value: .sections}
detect: {paths: [/usr/bin/check_mk_agent]}

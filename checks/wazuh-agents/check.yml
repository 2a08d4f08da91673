title: Wazuh and OSSEC agents
about: >
  The Wazuh daemons of a manager or agent, and on a manager (also of OSSEC) the state of its agents.
system: Wazuh, OSSEC
list: 4
applies: {tags: [wazuh]}
every: 5m
params:
  wazuh_quiet: {type: list, help: "names or ids of agents that may be offline, such as laptops"}
commands:
  daemons:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query, wazuh-daemons]
    sudo: true
    present: /var/ossec/bin/wazuh-control
    optional: true
    exits: [0, 1]
    read: lines
  agents:
    argv: [/var/ossec/bin/agent_control, -l]
    sudo: true
    present: /var/ossec/bin/agent_control
    read: lines
    cap: 2M
facts: |
  # A line reads "ID: 001, Name: web1, IP: any, Active"; 000 is the manager itself.
  def agent: split(",") | map(trim)
    | {id: (.[0] | ltrimstr("ID: ")), name: (.[1] | ltrimstr("Name: ")), status: (.[3] | ascii_downcase)};
  {listed: any(.agents.value // [] | .[]; contains("List of available agents")),
   agents: (.agents.value | map_unless_null(select(contains("ID: ")) | agent | select(.id != "000"))),
   daemons: [.daemons.value // [] | .[] | select(contains(" running"))
     | {name: words[0], runs: contains("is running")}],
   quiet: $params.wazuh_quiet}
rules:
  - when: .agents != null and (.listed | not)
    state: unknown
    say: '"agent_control printed no list of agents"'
  - when: .agents == [] and .listed
    state: warn
    say: '"no agents are enrolled"'
  - when: .agents == null and .daemons == []
    state: unknown
    say: '"no daemons of Wazuh were found"'
items: |
  # These daemons must run; the others are optional.
  ["wazuh-analysisd", "wazuh-remoted", "wazuh-db", "wazuh-execd", "wazuh-agentd", "wazuh-logcollector",
   "wazuh-modulesd"] as $needed
  | {active: "ok", disconnected: "crit", "not active": "crit", "never connected": "warn", pending: "warn"} as $states
  | .quiet as $quiet
  | [.daemons[] | select(.runs | not) | select(.name | one_of($needed))
     | {name} + crit("not running")]
  + [.agents // [] | sort_by(.name)[] | {name, text: .status,
     state: (if (.name | one_of($quiet)) or (.id | one_of($quiet)) then "ok" else $states[.status] // "unknown" end)}]
ok: >
  if .agents == null then .daemons | map(select(.runs)) | length | count_text("daemon running"; "daemons running")
  else "\(.agents | map(select(.status == "active")) | length) of
  \(.agents | length | count_text("agent"; "agents")) active" end
metrics:
  - {name: agents, unit: count, value: .agents | length}
  - {name: active, unit: count, value: '[.agents[]? | select(.status == "active")] | length'}
detect: {paths: [/var/ossec/bin/agent_control], units: [wazuh-manager.service]}

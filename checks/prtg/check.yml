title: PRTG
about: >
  Sensors that PRTG reports as down, unusual or in warning. PRTG runs on Windows, so the bastion asks it. Acknowledged
  sensors are listed but do not count; paused ones are left out.
system: PRTG
source: none
list: 5
applies: {tags: [prtg]}
from: bastion
every: 60s
params:
  prtg_url: {type: text, required: true, help: the address of the core server}
  prtg_curl_config: {type: text, default: /dev/null,
    help: 'a curl config file on the bastion with a read-only API token (url-query = "apitoken=...")'}
commands:
  sensors:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{prtg_curl_config}",
           -w, "\\n%{json}", "{prtg_url}/api/table.json\
            ?content=sensors&columns=objid,device,sensor,status,message,priority&count=2500"]
    exits: any
    read: http
    cap: 8M
    timeout: 15s
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{prtg_curl_config}",
           -w, "\\n%{json}", "{prtg_url}/api/getstatus.htm?id=0"]
    exits: any
    read: http
    timeout: 15s
    optional: true
facts: |
  # The numbers that the PRTG manual lists for filter_status ("Live data").
  def state: ["unknown", "unknown", "ok", "ok", "warn", "crit", "unknown", "paused", "paused", "paused", "warn",
    "paused", "paused", "acknowledged", "crit"][.] // "unknown";
  {trouble: (.sensors | http_problem("prtg"; .sensors | type == "array")),
   alarms: (.status | body_object.Alarms | num),
   sensors: (.sensors | body_object.sensors 
     | map_unless_null({name: "\(.device) \(.sensor)", state: (.status_raw | state),
       status: (.status | trim), message: .message_raw}))}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .sensors == []
    state: unknown
    say: '"PRTG shows no sensors: check the rights of its API user"'
  - when: .sensors == null and .alarms > 0
    state: crit
    say: '"\(.alarms | count_text("alarm"; "alarms"))"'
items: |
  [.sensors[]? | select(.state != "ok" and .state != "paused")
   | {name, state: (if .state == "acknowledged" then "ok" else .state end),
      text: ([.status, .message] | join_nonempty(": "))}] | worst_items(200)
ok: '"none of \(.sensors | length | count_text("sensor"; "sensors")) is down"'
metrics:
  - {name: down, unit: count, value: '.sensors | map(select(.state == "crit")) | length'}
  - {name: warning, unit: count, value: '.sensors | map(select(.state == "warn")) | length'}

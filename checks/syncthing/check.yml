title: Syncthing
about: >
  Checks that Syncthing keeps its folders in sync and still sees its other devices.
system: Syncthing
list: 5
applies: {tags: [syncthing]}
every: 5m
params:
  syncthing_url: {type: text, default: "http://127.0.0.1:8384", help: the address of Syncthing}
  syncthing_user: {type: text, default: syncthing, help: the name or number of the account that runs Syncthing}
  syncthing_curl: {type: text, default: /dev/null,
    help: a curl config file that only root can read and that has the header X-API-Key}
  syncthing_folders: {type: list, help: IDs of the folders to check}
  syncthing_days: {type: number, unit: days, default: 7, help: how long a device may be offline}
  syncthing_ignore: {type: list, help: devices that may be offline for longer}
commands:
  folders:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/config/folders"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  devices:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/config/devices"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  seen:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/stats/device"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  self:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/system/status"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  connections:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/system/connections"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  status:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{syncthing_user}", "{syncthing_curl}", "{syncthing_url}/rest/db/status", "folder={each}"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
    each: syncthing_folders
facts: |
  # Syncthing writes the year 1 or 1970 for "never".
  def time: epoch | if . > 0 then . else null end;
  def array: .value.body | if type == "array" then . else null end;
  [.folders, .devices, .seen, .self, .connections] as $answers
  | ([.status.each[]? | select(.status == "ran") | {key: .name, value: body_object}] | from_entries) as $status
  | (.seen | body_object) as $seen | (.connections | body_object.connections) as $connections
  | {failure: ([$answers[] | curl_failure | select(. != null)] | first), codes: ([$answers[].value.code] | unique),
     read: (all(.folders, .devices; array != null) and (.self | body_object.myID != null)),
     folders: [.folders | array[]? | $status[.id] as $state
       | {id, name: (if .label == "" then .id else .label end), paused,
          state: $state.state, error: ($state.error // ""), failures: $state.pullErrors,
          need: $state.needTotalItems, changed: ($state.stateChanged | time)}],
     devices: [(.self | body_object.myID) as $self | .devices | array[]? | select(.deviceID != $self)
       | {name, paused, connected: $connections[.deviceID].connected, seen: ($seen[.deviceID].lastSeen | time)}]}
  | .missing = (if .read then ($status | keys) - [.folders[].id] else [] end)
rules:
  - when: .failure == null and any(.codes[]; . == 401 or . == 403)
    state: unknown
    say: '"Syncthing refuses the API key: put the header X-API-Key into the file that syncthing_curl names"'
  - when: .failure == null and (.read | not) and all(.codes[]; . != 401 and . != 403)
    state: unknown
    say: >
      "the answer is not from Syncthing (HTTP \(.codes | map(tostring) | join(", "))): check syncthing_url"
  - when: .read and .folders == []
    state: unknown
    say: '"Syncthing has no folders"'
  - when: .read and .folders != [] and all(.folders[]; .state == null and (.paused | not))
    state: unknown
    say: '"no folder is checked: add some to syncthing_folders (\([.folders[].id] | join(", ")))"'
items: |
  $params.syncthing_days as $days
  | [(.failure | named("syncthing")),
     (.folders[] | {name} +
       if .paused then warn("paused")
       elif .state == null then empty
       elif .error != "" then crit("stopped: \(.error)")
       elif .failures > 0 then warn("cannot sync \(.failures | count_text("item"; "items"))")
       elif .need > 0 and $now - (.changed // 0) > 3600 then
         warn("\(.need | count_text("item"; "items")) missing for more than an hour")
       elif .need > 0 then ok("syncing")
       else ok("in sync") end),
     (.missing[] | {name: .} + warn("Syncthing has no such folder")),
     (.devices[] | {name: "device \(.name)"} +
       if .paused then ok("paused")
       elif .connected then ok("connected")
       elif .name | one_of($params.syncthing_ignore) then ok("may be offline")
       elif .seen == null then warn("never connected")
       elif $now - .seen > $days * 86400 then warn("offline since \(.seen | todate[:10])")
       else ok("offline for less than \($days | count_text("day"; "days"))") end)]
ok: >
  "\([.folders[] | select(.state != null)] | length | count_text("folder"; "folders")) in sync,
  \(.devices | length | count_text("device"; "devices"))"
metrics:
  - {name: need, unit: count, value: '[.folders[] | {key: .id, value: .need}] | from_entries'}
valid_until: >
  [.devices[].seen + $params.syncthing_days * 86400 + 1, .folders[].changed + 3601] | next_time($now; 86400)
detect: {paths: [/usr/bin/syncthing], script: detect.sh}

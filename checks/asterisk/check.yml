title: Asterisk, FreePBX
about: >
  Whether Asterisk answers, its registrations at providers (PJSIP and the old chan_sip), whether its trunks and
  phones are reachable, and FreePBX's notifications.
system: Asterisk, FreePBX
list: 5
applies: {tags: [asterisk]}
every: 2m
fail_after: 2
params:
  asterisk_contacts: {type: list, help: contacts (AORs) that must be reachable}
  asterisk_trunks: {type: list, help: registrations that must exist}
  asterisk_user: {type: text, default: asterisk, help: the account under which Asterisk runs}
commands:
  channels:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{asterisk_user}", /usr/local/lib/opsdeck/opsdeck-query,
      asterisk-channels]
    sudo: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  registrations:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{asterisk_user}", /usr/local/lib/opsdeck/opsdeck-query,
      asterisk-registrations]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  contacts:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{asterisk_user}", /usr/local/lib/opsdeck/opsdeck-query,
      asterisk-contacts]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  sip:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{asterisk_user}", /usr/local/lib/opsdeck/opsdeck-query,
      asterisk-sip]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  process:
    argv: [/usr/bin/pgrep, -c, -x, asterisk]
    optional: true
    exits: [0, 1]
    read: lines
  notifications:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, asterisk,
      /usr/sbin/fwconsole, notifications, --list, --json]
    sudo: true
    present: /usr/sbin/fwconsole
    optional: true
    timeout: 60s
    read: {type: json, noise: true}
facts: |
  def number_before($what): [.channels.value // [] | .[] | select(contains($what)) | words[0] | num] | first;
  # Each list ends with a count. If the module is not loaded, there is no such command.
  def is_cut: .status == "ran" and (any(.value[]; startswith("Objects found") or startswith("No objects found")
    or startswith("No such command") or contains(" SIP registration")) | not);
  # "provider/sip:sip.example.net  provider-auth  Registered  (exp. 1543s)", a contact with "Contact:" before it
  def pjsip($states): .value // [] | .[] | select(contains("/sip")) | ltrimstr("  Contact:") | words
    | {name: (.[0] | split("/") | first), server: (.[0] | split("/sip:") | last),
       state: (map(select(one_of($states))) | first)};
  # "sip.example.net:5060  N  4912345  105  Registered  Sun, 22 Nov 2026 02:58:10"
  def chan_sip: .value // [] | .[] | words | select(.[1] == "N" or .[1] == "Y")
    | {name: .[2], server: .[0], state: (.[4] | if one_of(["Registered", "Rejected"]) then . else "Unregistered" end)};
  def host: .server | split("@") | last | split(":")[0];
  # A trunk's address has no user, or its name or server is that of a registration.
  def is_trunk($registrations): (.server | contains("@") | not) or IN(.name; $registrations[].name) or IN(host; $registrations[] | host);
  def is_unknown_command: any(.value[]?; startswith("No such command"));
  {asked: (.channels.status == "ran"),
   frozen: all(.channels, .registrations; .timed_out),
   no_driver: all(.contacts, .sip; is_unknown_command),
   down: ("\(.channels.stderr)\(.channels.value)" | contains("Unable to connect to remote asterisk")),
   processes: (.process.value[0] | num),
   channels: number_before(" active channel"), calls: number_before(" active call"),
   cut: [(.registrations | select(is_cut) | "pjsip show registrations"),
     (.contacts | select(is_cut) | "pjsip show contacts"), (.sip | select(is_cut) | "sip show registry")],
   registrations: [(.registrations | pjsip(["Registered", "Unregistered", "Rejected", "Stopped"])), (.sip | chan_sip)],
   contacts: [.contacts | pjsip(["Avail", "Unavail", "Unknown", "NonQual", "Created"])],
   notes: [.notifications.value // [] | .[] | {level: (.level | num), text: .display_text}]}
  | .registrations as $registrations | .contacts |= map(.trunk = is_trunk($registrations))
  # A trunk with an error in its configuration is not listed at all. Phones come and go.
  | remember_gone("registration \(.registrations[].name)", "trunk \(.contacts[] | select(.trunk).name)"; $previous; $params.opsdeck_excepted)
  | .gone -= ["trunk \(.contacts[].name, ($params.asterisk_contacts | list[]))", "registration \($params.asterisk_trunks | list[])"]
rules:
  - when: .frozen
    state: crit
    say: '"Asterisk does not answer: restart it"'
  - when: .no_driver
    state: crit
    say: '"no SIP driver is loaded, so no SIP call works"'
  - when: .down and .processes == 0
    state: crit
    say: '"Asterisk is not running"'
  - when: .down and .processes != 0
    state: unknown
    say: '"the account in asterisk_user may not use Asterisk''s socket (asterisk.ctl)"'
  - when: .asked and (.down | not) and .calls == null
    state: unknown
    say: '"`core show channels` returned no channel count"'
  - when: (.down | not) and .cut != []
    state: unknown
    say: '"incomplete output of \(.cut | join(", "))"'
items: |
  # The names of those contacts that answer at none of their addresses.
  def silent_names: group_by(.name)[] | select(all(.state == "Unavail"))[0].name;
  # A registration outlasts its provider by up to an hour, so a silent trunk counts. A single phone may
  # just be switched off, so phones count only if all are silent.
  def silent_contacts: (.contacts | map(select(.trunk))) as $trunks
    | [($trunks, (.contacts - $trunks | select(all(.state == "Unavail")))) | silent_names] | unique;
  . as $all
  | if .down then [] else
    [(.registrations[] | {name: "registration \(.name)"} + if .state == null then unknown("no state reported")
        elif .state == "Registered" then ok("registered at \(.server)")
        else crit("\(.state | ascii_downcase) at \(.server)") end),
     ($params.asterisk_trunks | list - [$all.registrations[].name] | .[]
      | {name: "registration \(.)"} + crit("does not exist")),
     (select(.calls != null and .cut == [] and (.no_driver | not)) | gone_items("crit")),
     ($params.asterisk_contacts | list[] | . as $name | [$all.contacts[] | select(.name == $name).state] as $states
      | {name: "contact \($name)"} + if $states == [] then warn("not registered")
        elif $states - ["Avail", "NonQual"] != $states then ok("reachable") else warn("not reachable") end),
     (silent_contacts - ($params.asterisk_contacts | list | map(tostring)) | .[] | {name: "contact \(.)"} + warn("not reachable")),
     (.notes[] | select(.level < 600 and .level != 300)
      | {name: "FreePBX"} + if .level <= 100 then crit(.text) else warn(.text) end)] end
ok: >
  "answers" + (.registrations | if . == [] then "" else ", \(length | count_text("registration"; "registrations"))" end)
metrics:
  - {name: channels, unit: count, value: .channels}
  - {name: calls, unit: count, value: .calls}
detect: {paths: [/usr/sbin/asterisk], units: [asterisk.service]}

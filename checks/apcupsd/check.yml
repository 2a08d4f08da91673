title: UPS (apcupsd)
about: >
  The APC UPS that apcupsd on this host monitors: whether it runs on its battery, charge, time left, load, a worn
  battery, lost communication.
system: apcupsd
list: 2
roles: [independent]
applies: {tags: [apcupsd]}
every: 60s
detect: {paths: [/usr/sbin/apcaccess, /sbin/apcaccess], units: [apcupsd.service]}
params:
  ups_charge: {type: number, unit: percent, default: 30, help: the lowest acceptable charge of the battery}
  ups_load: {type: number, unit: percent, default: 80, help: the highest acceptable load}
  ups_runtime: {type: number, unit: seconds, default: 120, help: how long the battery must be able to last}
commands:
  status:
    argv: [/usr/sbin/apcaccess, status]
    exits: [0, 1]
    read: {type: fields, empty: true}
    timeout: 15s
facts: |
  # The number in "42.5 Minutes".
  def figure: . // "" | words | first | num;
  (.status.stderr | lines | map(select(. != "")) | first) as $error
  | (.status.value | objects) // {}
  | {name: (.UPSNAME // .MODEL // "UPS"), status: .STATUS, flags: (.STATUS // "" | words),
     selftest: .SELFTEST, bad_batteries: (.BADBATTS | figure), error: $error,
     charge: (.BCHARGE | figure), load: (.LOADPCT | figure), minutes: (.TIMELEFT | figure),
     temperature: (.ITEMP | figure),
     limits: {charge: $params.ups_charge, load: $params.ups_load,
              runtime: $params.ups_runtime}}
rules:
  - when: .status == null and (.error // "" | contains("Error contacting"))
    state: crit
    say: '"apcupsd does not answer, so a power failure would go unnoticed (\(.error))"'
  - when: .status == null and (.error // "" | contains("Error contacting") | not)
    state: unknown
    say: '"apcaccess printed no STATUS\(.error | after_colon)"'
  - when: .flags | holds("COMMLOST")
    state: crit
    say: '"apcupsd has lost the UPS: check the cable, the port and the UPS itself"'
  - when: .flags | holds("ONBATT")
    state: crit
    say: '"on battery"'
  - when: .flags | holds("LOWBATT")
    state: crit
    say: '"battery low: hosts will shut down soon"'
  - when: .flags | holds("SHUTTING")
    state: crit
    say: '"the UPS is shutting down"'
  - when: .flags | holds("NOBATT")
    state: crit
    say: '"no battery is connected"'
  - when: (.flags | holds("REPLACEBATT")) or .bad_batteries > 0
    state: warn
    say: '"the battery must be replaced"'
  - when: .flags | holds("OVERLOAD")
    state: crit
    say: '"overload: unplug something from this UPS"'
  - when: .selftest == "NG" or .selftest == "BT"
    state: warn
    say: '"the last self-test failed"'
  - when: .status != null and (.flags - ["ONLINE", "ONBATT", "COMMLOST", "SHUTTING", "CAL", "SLAVE"] == .flags)
    state: unknown
    say: '"status \(.status) says neither mains nor battery"'
  - when: .charge != null and .charge < .limits.charge and (.flags | holds("ONBATT") | not)
    state: warn
    say: '"battery charged below \(.limits.charge)%"'
  - when: .load >= .limits.load
    state: warn
    say: '"load at or above \(.limits.load)%"'
  - when: .minutes > 0 and .minutes * 60 < .limits.runtime and (.flags | holds("ONBATT") | not)
    state: warn
    say: '"the battery would last less than \(.limits.runtime | age_text)"'
ok: '"\(.name): \(.status)"'
metrics:
  - {name: charge, unit: ratio, value: .charge / 100}
  - {name: load, unit: ratio, value: .load / 100}
  - {name: runtime, unit: seconds, value: .minutes * 60}
  - {name: temperature, unit: celsius, value: .temperature}

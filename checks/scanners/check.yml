title: Scanners
about: >
  Scanners that SANE finds on this host.
system: SANE scanners
list: 5
applies: {tags: [scanners]}
every: 30m
params:
  scanners: {type: list, help: "scanners that must exist, by device name or a part of the description"}
  scanners_group: {type: text, default: scanner, help: the group that may use the devices}
commands:
  list:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "nobody:{scanners_group}", /usr/bin/scanimage, -L]
    sudo: true
    timeout: 60s
    read: {type: lines, empty: true}
facts: |
  # device `escl:http://192.0.2.7:80' is a Example MFP 1000 platen,adf scanner
  (.list.value | map(select(startswith("device `")))) as $lines
  | {scanners: ($lines | map(ltrimstr("device `") | split("' is a ") | {name: .[0], text: .[1]})),
     missing: [$params.scanners | list[] | select(. as $wanted | any($lines[]; contains($wanted)) | not)]}
rules:
  - when: .scanners == [] and .missing != []
    state: warn
    say: >
      "scanner not found: \(.missing | join(", ")). Is it switched on, and may scanners_group use it?"
  - when: .scanners != [] and .missing != []
    state: warn
    say: '"scanner not found: \(.missing | join(", "))"'
  - when: .scanners == [] and .missing == []
    state: unknown
    say: '"no scanner found: is one connected, and may scanners_group use it?"'
items: '[.scanners[] | {name} + ok(.text)]'
ok: '"\(.scanners | length | count_text("scanner"; "scanners")) found"'
metrics:
  - {name: scanners, unit: count, value: .scanners | length}
detect: {paths: [/usr/bin/scanimage]}

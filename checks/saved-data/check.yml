title: Saved data
system: opsdeck
list: 1
about: >
  Lists the data that opsdeck has restored from a backup or has set aside, and its copies of Compose projects from before
  upgrades. Copies expire. The other data stays until an approved step puts it in place or discards it.
roles: [independent]
applies: {tags: [compose, restic, borg, backup]}
every: 15m
view: backups
commands:
  index:
    argv: [/usr/bin/find, /var/lib/opsdeck-data/index, -name, about, -exec, cat, "{}", +, -o, -name, parts, -exec, cat, "{}", +]
    sudo: true
    exits: [0, 1]
    read: {type: lines, empty: true}
facts: |
  # A line of a file "parts" has the place of the data, which is named ID.NUMBER, and its original path.
  def part: split("\t") | {place: .[0], original: .[1], id: (.[0] | split("/")[-1] | split(".")[0])};
  # A line of a file "about" describes a data set.
  def data_set($parts): words | .[0] as $id
    | {id: $id, type: .[1], at: (.[2] | num), kib: (.[3] | num), path: .[5],
       change: (.[4] // "" | split("-")[:2] | join("-")), parts: ($parts | map(select(.id == $id)))};
  def has_data: .type != "absent" and .type != "used";
  [.index.value[]? | select(startswith("/")) | part] as $parts
  | {failed: (.index.exit == 1 and (.index.stderr | contains("No such file") | not)),
     sets: [.index.value[]? | select(startswith("/") | not) | data_set($parts) | select(has_data)]}
  | .failed = (.failed or any(.sets[]; .at == null or .kib == null or .path == null))
rules:
  - when: .failed
    state: unknown
    say: '"cannot read the index in /var/lib/opsdeck-data"'
items: |
  def places: [.parts[].place] | join(", ");
  def can_replace: .type == "restored" or .type == "replaced";
  # The path of a backup step has %XX for unusual bytes, unlike that of its part.
  def title: {restored: "restored ", fetched: "restored ", replaced: "former ", aside: "former "}[.type]
    + "\((select(can_replace) | .parts[0].original) // .path) \(.id)";
  def verdict:
    if .type == "restored" then suggestion("restored by \(.change) to \(places): p puts it in place or discards it")
    elif .type == "fetched" then suggestion("restored by \(.change): p starts the project with it or discards it")
    elif .type == "partial" then suggestion("partly restored by \(.change) to \(places): copy what is intact, and p discards it")
    elif .type == "replaced" then suggestion("set aside by \(.change) in \(places): p puts it back or discards it")
    elif .type == "aside" then suggestion("set aside by \(.change) in \(places): the runbook says how to get it back, and p discards it")
    elif .type == "copy" then ok("copy from before \(.change), expires on \(.at + 14 * 86400 | todate[:10])")
    else ok("incomplete copy for \(.change)") end;
  [select(.failed | not) | .sets | sort_by(.id)[]
   | {name: title, size: (.kib * 1024), path, data: .id, replaces: (if can_replace then .path else null end)}
     + if .type == "fetched" then {hidden: {starts: .path}} else {} end + verdict]
ok: >
  if .sets == [] then "no saved data"
  else "\(.sets | length | count_text("copy"; "copies")), \([.sets[].kib] | add * 1024 | bytes_text) in all" end
columns:
  - {name: size, unit: bytes, position: 60, help: the size of the saved data}
  - {name: path, view: saved-data, help: the path or Compose project that the data belongs to}
  - {name: data, view: saved-data, help: the ID by which a step names the data}
  - {name: replaces, view: saved-data, help: the path that a backup step can replace with it}
steps:
  - {backup: "{replaces}", do: replace, data: "{data}", accept: origin}
  - {backup: "{replaces}", do: replace, data: "{data}", accept: [origin, rights]}
  - {compose: "{hidden.starts}", do: start, data: "{data}", timeout: 1h}
  - {backup: "{path}", do: discard, data: "{data}"}

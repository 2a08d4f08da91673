title: Watched files
about: >
  The files, directories and links that `watch` in fleet.yml names, and those that a change has written, compared with
  refs/HOST/files by content, owner and mode. The host sends hashes, and a file's content only if it differs. Of a
  private file, git has only a keyed hash. Runs on hosts that have something to watch.
system: Watched files
list: 1
applies: everywhere
every: 5m
commands:
  tree:
    read: watch
    cap: 8M
    timeout: 25s
facts: |
  .tree.value | {files, blind: (.blind | unique)}
items: |
  def because: {closed: "not everybody may look there: add a `hash` or `read` line for it to the boundary",
    link: "its path leads through a link: watch the real path", never: "the boundary bars it",
    name: "something in it has a control character in its name", many: "it has more than 1000 entries",
    mount: "another file system is mounted there: watch it by itself", large: "it is larger than 64 MiB",
    unread: "it cannot be read"}[.why] // "the host does not say why";
  [.blind[] | {name: .path} + unknown("not fully watched: \(because)")]
ok: '"\(.files | count_text("file"; "files")) as in the reference"'
metrics:
  - {name: files, unit: count, value: .files}
baseline: {type: tree, from: tree}
detect: {script: detect.sh}

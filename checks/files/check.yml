title: Files in the scratch directory
about: >
  All files, folders and links below the host's scratch directory, with content, owner and mode, compared
  with refs/HOST/files. Meant for trying out opsdeck, and for folders that are managed in git. Needs no
  sudo.
system: Scratch directory
list: 1
applies: {tags: [scratch]}
every: 60s
commands:
  tree:
    argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, "{scratch_dir}", .]
    read: tar
    cap: 4M
    timeout: 20s
facts: |
  [.tree.value[] | select(.type == "file")] | {files: length, bytes: (map(.size) | add // 0)}
ok: '"\(.files | count_text("file"; "files")) as in the reference"'
metrics:
  - {name: files, unit: count, value: .files}
  - {name: bytes, unit: bytes, value: .bytes}
baseline: {kind: tree, from: tree, root: "{scratch_dir}"}

title: Env files
system: .env files
list: 1
about: >
  Who can read files named `.env`, `NAME.env` or `.env.NAME`. They often contain passwords and tokens. Their contents
  are not read. One that others can read is a suggestion if refs/HOST/env-files has it, and a warning if it is new. For a file
  without secrets, give a reason there: "everybody /srv/wiki/.env  # except: REASON".
applies: {tags: [compose, env-files]}
every: 6h
params:
  env_dir: {type: text, default: /srv, help: "the directory to search, without what is mounted below it"}
  env_depth: {type: integer, default: 4, help: how many levels deep to search}
  env_groups: {type: list, help: groups that may read the files}
  env_ignore: {type: list, help: paths to skip}
commands:
  files:
    argv: [/usr/bin/find, -H, "{env_dir}", -xdev, -maxdepth, "{env_depth}",
      -name, "*opsdeck-data", -type, d, -user, root, -perm, "700", -prune,
      -o, -type, f, -name, "*.env", -ls,
      -o, -type, f, -name, ".env.*", -ls]
    sudo: true
    exits: [0, 1]
    read: {type: lines, empty: true}
    timeout: 30s
facts: |
  # INODE BLOCKS MODE LINKS OWNER GROUP SIZE MONTH DAY TIME PATH. A blank in the path is written "\ ".
  def entry: words | {mode: .[2], owner: .[4], group: .[5], path: (.[10:] | join(" ") | split("\\ ") | join(" "))};
  # "rw" or "r-" from the mode
  def can: if .[1:] == "w" then "write" elif .[:1] == "r" then "read" else null end;
  {dir: $params.env_dir, exit: .files.exit, error: (.files.stderr | lines | first),
   missed: (.files | find_errors([$params.env_dir])[0]),
   files: [.files.value | list[] | entry
     | select(.path | IN($params.env_ignore | list[]) | not)
     # Redaction may have replaced the end of the path.
     | select(.path | split("/") | last | endswith(".env") or startswith(".env.") or contains("[secret-"))
     | .others_can = (.mode[7:9] | can)
     | .group_can = (if .group | IN("root", ($params.env_groups | list[])) then null else .mode[4:6] | can end)
     | .line = (if .others_can == "read" then "everybody \(.path)"
         elif .others_can == null and .group_can then "group \(.group) \(.path)" else null end)]}
rules:
  - when: .missed != null or (.exit == 1 and .files == [])
    state: unknown
    say: '"cannot search \(.dir): \(.missed // .error)"'
items: |
  [.files[] | "\(.mode) \(.owner):\(.group)" as $mode | {name: .path, line}
     + (if .others_can == "write" then crit("its mode lets everybody write it (\($mode)): run chmod 0600")
        elif .others_can then warn("its mode lets everybody read it (\($mode)): run chmod 0600")
        elif .group_can then warn("its group can \(.group_can) it (\($mode))") else ok($mode) end)]
ok: >
  if .files == [] then "no env files below \(.dir); the param env_dir names another directory"
  else "\(.files | length | count_text("env file"; "env files")), "
    + ([.files[].line | values] | length | if . == 0 then "none" else tostring end) + " of them open to others" end
metrics:
  - {name: files, unit: count, value: .files | length}
baseline:
  type: lines
  from: '[.files[].line | values]'
  follows: {"file * *env*": "* */{name}"}

title: Secrets in compose files
system: Compose files
list: 1
about: >
  Looks for secrets in the watched compose files, and compares their places with refs/HOST/compose-files. Each is a
  suggestion if the reference has it, and a warning if it is new. For a value that is no secret, give a reason in the
  reference: "TOKEN_URL of services.db in /srv/wiki/compose.yaml  # except: REASON". Also names the files of projects
  that are not watched. The check `files` compares their contents.
applies: {tags: [compose]}
every: 15m
commands:
  tree:
    read: {type: watch, only: "*.y*ml", yaml: true}
    cap: 4M
    timeout: 20s
  projects:
    argv: [/usr/bin/docker, compose, --env-file, /dev/null, ls, -a, --format, json]
    sudo: true
    optional: true
    read: json
    timeout: 20s
facts: |
  # opsdeck has replaced secrets with [secret-...]. Without quotes, YAML takes that for a list of one word.
  def is_secret: type == "string" and (contains("[secret-") or (startswith("secret-") and length == 19));
  # "MYSQL_ROOT_PASSWORD of services.db". The file may be private, so take only names from it.
  def name: if test("^[A-Za-z0-9_.-]{1,64}$") then . else null end;
  def place($path): ($path | map(strings | name // "?")) as $keys
    | ((select($path | last | type == "number") | getpath($path) | select(contains("=")) | split("=")[0] | name)
       // ($keys | last)) + " of " + ($keys[:2] | join("."));
  def is_compose: (.path | split("/") | last | contains("compose")) or (.value.services? | type == "object");
  [.tree.value.entries[] | select(.type == "file") | .path = "/\(.path)"] as $watched
  | [$watched[] | select(is_compose)] as $files
  | .projects.value as $projects
  | [.reference | list[] | .entry] as $known
  # A token can make a file invalid as YAML.
  | {files: [$files[] | select(.text and .size <= 200000) | {path, public,
       secrets: (if .value == null then [.text | select(contains("[secret-")) | "a value"]
         else [.value | place(paths(is_secret))] | unique end)}
       | .path as $path | .secrets |= map("\(.) in \($path)")
       # What a file had when it began to be watched is no drift, although the reference lacks it.
       | ([$previous.files[]? | select(.path == $path)][0]) as $before
       | .inherited = (if $previous == null or ($path | one_of($previous.unread)) then []
           else .secrets - (.secrets - ($before.inherited // .secrets)) - $known end)],
     unread: ([($files[] | select(.text == null or .size > 200000) | .path), .tree.value.blind[].path] | unique)}
  | .unwatched = ([$projects[]?.ConfigFiles | strings | split(",")[] | select(startswith("/"))] | unique)
      - [$watched[].path] - .unread
items: |
  [(.files[] | (if .public then "every account can read it" else "it is in the file" end) as $what | .inherited as $old
    | .secrets[] | {name: ., line: ., state: (if one_of($old) then "suggestion" else "warn" end),
        text: "\($what), so move it to an env file"}),
   (.unread[] | {name: .} + suggestion("it is not read: it is too large, or the boundary lacks a `read` line for it")),
   (.unwatched[] | {name: .} + suggestion("a project uses it, but it is not read: add it to `watch` by its name"))]
ok: >
  if .files == [] then "no compose file was read"
  else "\([.files[].secrets[]] | length | if . == 0 then "no secrets" else count_text("secret"; "secrets") end) in "
    + (.files | length | count_text("compose file"; "compose files")) end
metrics:
  - {name: secrets, unit: count, value: '[.files[].secrets[]] | length'}
baseline:
  type: lines
  from: '[.files[] | (.secrets - .inherited)[]]'
  follows: {"file * *.y*ml": "in */{name}"}
detect: {paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]}

title: Compose files
system: Compose files
list: 1
about: >
  Compares the files in the folder of the compose projects with the reference in git, and looks for secrets in compose
  files. It also says which services are privileged, can use the docker socket, or have no fixed image tag. `.env` files
  are left out: see the check `env-files`. It uses no sudo, since the folder often belongs to another account, which
  could make it a link. For closed files, use `watch`.
applies: {tags: [compose-files]}
every: 15m
params:
  compose_dir: {type: text, required: true, help: the folder with the compose files}
  compose_exclude: {type: text, default: /dev/null, help: a file on the host with tar patterns for data to leave out}
  compose_secrets_ignore: {type: list, help: 'values that are not secret, each "PATH: NAME"'}
commands:
  tree:
    argv: [/usr/bin/tar, --numeric-owner, --one-file-system, --exclude-vcs, --exclude=.env,
      -X, "{compose_exclude}", -cf, "-", -C, "{compose_dir}", .]
    read: {kind: tar, yaml: true}
    cap: 4M
    timeout: 30s
facts: |
  def is_compose_file: split("/") | last | (startswith("compose") or startswith("docker-compose"))
    and (endswith(".yml") or endswith(".yaml"));
  def has_fixed_tag: split("/") | last | contains("@") or (contains(":") and (endswith(":latest") | not));
  # opsdeck has replaced secrets with [secret-...]. Without quotes, YAML takes that for a list of one word.
  def is_secret: type == "string" and (contains("[secret-") or (startswith("secret-") and length == 19));
  # "services.db: MYSQL_ROOT_PASSWORD"
  def place($path): getpath($path) as $text | ($path | map(select(type == "string"))) as $keys
    | ($keys[:2] | join(".")) + ": " + if $keys == $path then $keys | last
        elif $text | contains("=") then $text | split("=")[0] else $keys | last end;
  def services_where(f): [.value.services? | select(type == "object") | to_entries[]
    | select(.value | type == "object" and f) | .key];
  [.tree.value[] | select(.type == "file")] as $files
  | {files: ($files | length),
     compose: [$files[] | select(.path | is_compose_file) | .path as $path
       | {path, error, public: (.mode[-1:] >= "4"), services: (services_where(true) | length),
          privileged: services_where(.privileged == true),
          sockets: services_where(any(.volumes[]? | if type == "object" then .source // "" else . end;
            contains("docker.sock") or contains("podman.sock"))),
          untagged: services_where(.image // "x:1" | has_fixed_tag | not),
          secrets: (if .value == null then [.text // "" | select(contains("[secret-")) | "a value"]
            else [.value | place(paths(is_secret))
              | select("\($path): \(split(": ") | last)" | one_of($params.compose_secrets_ignore) | not)]
              | unique end)}]}
rules:
  - when: .compose == []
    state: unknown
    say: '"found no compose file in the folder: check the param compose_dir"'
items: |
  def naming($what): if . == [] then null else "\($what): \(join(", "))" end;
  [.compose[] | (if .public then "secret in a file that everybody can read" else "secret in the file" end) as $secret
    | ([(.secrets | naming($secret)),
      if .error == null then .services | count_text("service"; "services") else "not valid YAML: \(.error)" end,
      (.privileged | naming("privileged")),
      (.sockets | naming("can use the docker socket")),
      (.untagged | naming("no fixed image tag"))] | join_nonempty("; ")) as $text
    | {name: .path} +
      if .secrets != [] and .public then crit($text)
      elif .secrets != [] then warn($text)
      elif .error != null then unknown($text)
      else ok($text) end]
ok: >
  "\(.compose | length | count_text("compose file"; "compose files")) without secrets,
  \(.files | count_text("file matches"; "files match")) the reference"
metrics:
  - {name: files, unit: count, value: .files}
  - {name: secrets, unit: count, value: '[.compose[].secrets[]] | length'}
baseline: {kind: tree, from: tree, root: "{compose_dir}"}

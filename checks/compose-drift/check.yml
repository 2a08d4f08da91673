title: Compose drift
system: Docker Compose
list: 1
about: >
  Compares the containers of the running Compose projects with their files. A container that has other settings or another
  image is drift, and so is a service that was added or removed since the last `compose up`. The host reports the names of
  the settings, never their values.
applies: {tags: [compose]}
every: 5m
view: containers
commands:
  projects:
    argv: [/usr/local/lib/opsdeck/opsdeck-images, drift]
    sudo: true
    read: {type: json-lines, empty: true}
    cap: 1M
    timeout: 50s
facts: |
  def having($word): [.lines[]? | words | select(.[0] == $word) | .[1:]];
  [$previous.projects[]?] as $before
  | {projects: [.projects.value[]? | . as {$name, $directory, $services}
      # The host had no time for it, so keep what is known.
      | if .lines == null then [$before[] | select(.directory == $directory)][0] // {$name, $directory, waits: true}
        else {$name, $directory, missing: [having("missing")[][0]], orphans: [having("orphan")[][0]],
          differing: [having("differs") | group_by(.[0])[] | {name: .[0][0], service: $services[.[0][0] // ""], settings: map(.[1:] | join(" "))}],
          obstacle: [.lines[] | select(startswith("refused: ")) | ltrimstr("refused: ") | step_words($params.opsdeck_wording)][0]} end]}
items: |
  # Only a change that touches the project is blamed for its drift.
  def drift($directory; $hidden; $text): {state: "drift", $text, hidden: ($hidden + {drifts_from: $directory})};
  def short: (.[:4] | join(", ")) + if length > 4 then " and \(length - 4) more" else "" end;
  # The check `containers` gives the same id, so that a container has one row.
  def row($project): {name: ., id: "\($params.name // "")/\(.)", $project};
  [.projects[] | . as {name: $project, $directory}
   | (.differing[]? | (.name | row($project)) + drift($directory; {$directory, service}; "differs from its files in: \(.settings | short)")),
     (.orphans[]? | row($project) + drift($directory; {project_directory: $directory}; "its files no longer have this service")),
     (.missing[]? | {name: "\($project)/\(.)", $project} + drift($directory; {$directory, service: .}; "is in the files, but has no container")),
     (select(.obstacle) | {name: $directory, $project, view: "none"} + suggestion("its containers are not compared with its files: \(.obstacle)"))]
  # Without an item, the check itself would be a row among the containers.
  | if . == [] then [{name: "containers", view: "none"} + ok("none differs from its files")] else . end
ok: >
  (.projects | map(select(.waits or .obstacle)) | length) as $left
  | "\((.projects | length) - $left | count_text("project is as its files say"; "projects are as their files say"))"
  + if $left > 0 then ", \($left) not compared" else "" end
columns:
  - {name: project, position: 60, help: the compose project that it belongs to}
steps:
  - {compose: "{hidden.directory}", do: up, services: "{hidden.service}"}
  - {compose: "{hidden.project_directory}", do: up}
detect: {paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]}

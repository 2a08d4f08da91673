title: Commits for Compose projects
system: Docker Compose
list: 1
about: >
  Fetches the remote of each git checkout that has a running Compose project, as the checkout's owner, and proposes to take and deploy
  its new commits. Commits that touch different projects get a proposal each, so that a broken one holds back only those after it.
roles: [independent]
applies: {tags: [compose]}
every: 30m
view: updates
fail_after: 2
commands:
  checkouts:
    argv: [/usr/local/lib/opsdeck/opsdeck-images, commits]
    sudo: true
    read: {type: json-lines, empty: true}
    cap: 1M
    timeout: 40s
facts: |
  def field($word): [.lines[]? | select(startswith("\($word) ")) | ltrimstr("\($word) ")][0];
  def commits: reduce (.lines[]? | words | select(length > 1)) as $line ([];
    if $line[0] == "commit" then . + [{id: $line[1], lines: []}] elif . == [] then . else .[-1].lines += [$line] end);
  def having($word): [.lines[] | select(.[0] == $word) | .[1:]];
  def deployed: [(having("changed"), having("unresolved"))[][0]];
  def touched: deployed + [(having("mounts"), having("gone"))[][0]];
  # One proposal must not change what the review of the next has seen: a project, or which images the host has.
  def claims: [.[] | touched[], having("image")[][1]];
  def runs: . as $all
    | reduce range(length) as $i ([[]];
        if (.[-1] | claims) != [] and ($all[$i:$i + 1] | claims) != [] and ($all[:$i] | claims) - ($all[$i:] | claims) == ($all[:$i] | claims)
        then . + [[$all[$i]]] else .[-1] += [$all[$i]] end)
    | map(select(. != []));
  def up($directory): [.[] | select(deployed | holds($directory))][-1]
    | [having("image")[] | select(.[0] == $directory) | .[1] | select(test("^[a-z0-9][\\w.:/@-]*$") and (contains("hidden-") | not))] | unique
    | {compose: $directory, do: "up"} + if . == [] then {} else {images: .} end;
  def steps: . as $run | ([.[] | deployed[]] | unique - ($run[-1] | [having("gone")[][0]])) as $projects
    | [($projects[] as $directory | up($directory)),
       ([.[] | having("drops")[], having("gone")[]] as $dropped
        | [.[] | having("mounts")[] | select(any([.[0]], [.[0], .[2]]; IN($dropped[])) | not) | .[1]] | unique[]
        | {container: ., do: "restart", engine: "docker"})];
  def offer($top; $from): .[-1].id as $to | ($top | split("/") | last) as $name
    | (.[-1] | having("subject")[0] // [] | join(" ")) as $subject
    | {name: "\($top) \($to)", title: "Update \($name): \(if length > 1 then "\(length) commits, up to " else "" end)\($subject[:100])",
       reason: "The remote of this checkout has new commits.", class: "minor", projects: ([.[] | touched[] | split("/") | last] | unique),
       updates: [{what: $name, from: $from[:7], to: $to[:7], class: "commit"}],
       steps: ([{checkout: $top, do: "pull", $from, $to}] + steps)};
  [.checkouts.value[]? | .directory as $top | field("head") as $head | (commits | runs) as $runs
   | {name: $top, is_examined: (.lines != null), fetching, $head, ahead: (field("ahead") | num), behind: (field("behind") | num), error: field("error"),
      history: field("history"), dropped: (field("dropped") | num), conflicts: ((field("ahead") | num) > 0 and (field("behind") | num) > 0 and $runs == []),
      obstacle: ((field("refused:") | values | step_words($params.opsdeck_wording))
        // (field("status") | values | "the host could not examine all its commits in four minutes: pull them yourself") // null),
      offers: [range($runs | length) as $i | $runs[$i] | offer($top; if $i == 0 then $head else $runs[$i - 1][-1].id end)]}]
  | {offers: [.[].offers[]], checkouts: map(del(.offers))}
items: |
  [(.offers[] | .updates[0] as $update
    | {name: "\($update.what)@\($update.to)", from: $update.from, to: $update.to, class: "commit", hidden: {offer: .title}}
      + ok(if .projects == [] then "touches no running project" else "touches \(.projects | join(", "))" end)),
   (.checkouts[] | {name}
    + if .obstacle then suggestion("held back: \(.obstacle)")
      elif .error then suggestion("its owner cannot fetch from its remote: \(.error)")
      elif .history == "cut" then
        suggestion("held back: it is shallow, and lacks the commits that join it to its remote: run `git fetch --unshallow` there")
      elif .dropped then
        suggestion("held back: a forced push has dropped \(.dropped | count_text("commit"; "commits")) that it has: do the same there with `git rebase -i`, then deploy what shows as drift")
      elif .conflicts then
        suggestion("held back: its own commits conflict with the remote's: merge and push them there, then deploy what shows as drift")
      else empty end)]
ok: |
  ([.checkouts[] | .behind // 0] | add // 0) as $behind | ([.checkouts[] | .ahead // 0] | add // 0) as $ahead
  | if .checkouts == [] then "no project is in a git checkout"
    elif any(.checkouts[]; .is_examined | not) then "the host is still looking at its checkouts"
    elif all(.checkouts[]; .head == null) then "no checkout follows a remote"
    else [(if $behind > 0 then $behind | count_text("new commit"; "new commits")
           elif any(.checkouts[]; .fetching) then "still fetching: sweep again soon" else "no new commits" end),
          ($ahead | select(. > 0) | "\(count_text("commit"; "commits")) not pushed")] | join(", ") end
columns:
  - {name: from, position: 10, help: the version that is in use}
  - {name: to, position: 20, help: the version that is available}
  - {name: class, position: 30, help: 'security, patch, minor, digest or major'}
detect: {paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]}

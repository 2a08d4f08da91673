title: Git repositories
about: >
  Whether checked-out git repositories are behind the branch they follow, or have changes or commits that the remote
  does not have. The remote is asked (git ls-remote), and nothing is fetched. Submodules and files of Git LFS are not checked.
  New files are noticed only if no other account can write to any directory of the checkout. The timeline gets the authors and
  subjects of the last 20 commits, unless another account can write to the repository.
system: Git
list: 1
roles: [independent]
applies: {tags: [git]}
every: 1h
detect: {script: detect.sh}
params:
  git_repos:
    type: list
    required: true
    unless: [git_owned_repos]
    help: the paths of the repositories
    keys:
      url: {type: text, default: "-", help: "the remote's URL, without a password; by default the checkout's"}
      branch: {type: text, default: main, help: the branch that must be checked out}
      remote: {type: text, default: origin, help: the remote to compare with}
      dirty: {type: bool, default: false, help: true if changed files are expected}
  git_owned_repos:
    type: list
    help: repositories that are read as their owner, with that account's SSH keys
    keys:
      owner: {type: text, required: true, help: the account that owns it}
      group: {type: text, help: no longer used}
      home: {type: text, help: no longer used}
      url: {type: text, default: "-", help: "the remote's URL, without a password; by default the checkout's"}
      branch: {type: text, default: main, help: the branch that must be checked out}
      remote: {type: text, default: origin, help: the remote to compare with}
      dirty: {type: bool, default: false, help: true if changed files are expected}
commands:
  compare:
    each: git_repos
    script: compare.sh
    argv: ["{each}", "{each.branch}", "{each.remote}", "{each.url}"]
    timeout: 60s
    read: fields
  compare-owned:
    each: git_owned_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.owner}", /usr/local/lib/opsdeck/opsdeck-git,
      "{each}", "{each.branch}", "{each.remote}", "{each.url}"]
    sudo: true
    timeout: 60s
    read: fields
facts: |
  # True if opsdeck has made the commits that are not pushed.
  def has_only_updates: (.ahead | num) > 0 and .by_opsdeck == .ahead;
  # The check compose-commits proposes the new commits of these checkouts, so to be behind is no problem.
  [$params.opsdeck_checkouts[]? | select((.head or (.is_examined | not)) and (.obstacle // .error // .conflicts // .dropped // .history | not)).name] as $proposed
  | def is_behind: .behind > 0 or (.latest != null and .latest != .head and .latest != .tracked);
  {repos: [.["compare", "compare-owned"].each[]? | select(.value != null)
     | {name, wanted: .item.branch, dirty: .item.dirty, upstream: "\(.item.remote)/\(.item.branch)"}
       + (.value | {branch, head, tracked, latest, error, ahead: (.ahead | num), behind: (.behind | num),
           changes: (.changes | num), shared: (.changes == "shared")}
          + if has_only_updates then {only_updates: true} else {} end)
     | if (.name | one_of($proposed)) and (.ahead == 0 or .only_updates) and .latest != "none" and is_behind then .is_proposed = true else . end]} as $facts
  | ($previous.repos | list | by_name(.head)) as $heads
  # A commit has the time at which it was made. If it came later, as by a pull, that is an event of its own.
  | [.["compare", "compare-owned"].each[]? | select(.value.head) | .name as $name | .value
     | [to_entries[] | select(.key | startswith("commit")).value | words
        | {id: .[0], at: (.[1] | num), text: "\($name): commit \(.[0][:7]) by \(.[2:] | join(" "))"}] as $commits
     | [$commits[].id] as $ids | ($heads[$name] // .head) as $old
     | $commits[:if $heads[$name] then $ids | index($old) else null end][],
       (select($old != .head and (($old | IN($ids[]) | not) or $commits[0].at < $now - 7200))
        | {at: $now, text: "\($name): the checkout moved from \($old[:7]) to \(.head[:7])"})] as $events
  | $facts + {hidden: ($events | events(100))}
items: |
  def commits: count_text("commit"; "commits");
  [.repos[] | if .is_proposed then .behind = 0 | .head = (.latest // .head) else . end
   | {name} + if (.changes == null and (.shared | not)) or (.latest // .error) == null then unknown("the output is incomplete")
     elif .head == "none" and .tracked == "none" then warn("has no commits yet")
     elif .latest == "none" then warn("the remote has no branch \(.wanted)")
     elif .latest != null and .latest != .head and .latest != .tracked then
       warn("behind: the remote has commits on \(.wanted) that were not fetched")
     elif .branch != .wanted then warn("on \(.branch) instead of \(.wanted)")
     elif .ahead > 0 and .behind > 0 then
       warn("diverged: \(.ahead | commits) not pushed, \(.behind) behind \(.upstream)")
     elif .behind > 0 then warn("\(.behind | commits) behind \(.upstream)")
     elif .only_updates and (.changes == 0 or .dirty) then suggestion("\(.ahead | commits) of image updates not pushed: set image_push to push such commits")
     elif .ahead > 0 and (.only_updates | not) then warn("\(.ahead | commits) not pushed to \(.upstream)")
     elif .latest != null and .latest != .head and .ahead == 0 then warn("differs from \(.wanted) of the remote")
     elif .changes > 0 and (.dirty | not) then
       warn("\(.changes | count_text("changed file"; "changed files")) not committed")
     elif .latest == null then unknown("cannot ask the remote: \(.error)")
     elif .is_proposed then ok("\(.wanted) has new commits, which come as a proposal")
     elif .shared then ok("up to date with \(.wanted); files are not compared, since other accounts can write to it")
     else ok("up to date with \(.wanted)") end]
ok: >
  "\(.repos | length | count_text("repository"; "repositories")) up to date"
  + if any(.repos[]; .is_proposed) then ", except for commits that come as a proposal" else "" end
metrics:
  - {name: changes, unit: count, value: .repos | by_name(.changes)}

title: Git repositories
about: >
  Whether checked-out git repositories are behind the branch they follow, or have changes or commits that the remote
  does not have. The remote is asked (git ls-remote), and nothing is fetched.
system: Git
list: 1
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
      branch: {type: text, default: main, help: the branch that must be checked out}
      remote: {type: text, default: origin, help: the remote to compare with}
      dirty: {type: bool, default: false, help: true if changed files are expected}
  git_owned_repos:
    type: list
    help: repositories that are read as their owner, who must be the only one that can change them
    keys:
      owner: {type: text, required: true, help: the account that owns it}
      group: {type: text, required: true, help: that account's group}
      home: {type: text, required: true, help: that account's home folder}
      branch: {type: text, default: main, help: the branch that must be checked out}
      remote: {type: text, default: origin, help: the remote to compare with}
      dirty: {type: bool, default: false, help: true if changed files are expected}
commands:
  status:
    each: git_repos
    argv: [/usr/bin/git, --no-optional-locks, -C, "{each}", status, --porcelain=v2, --branch]
    timeout: 30s
    read: lines
  remote:
    each: git_repos
    argv: [/usr/bin/env, GIT_TERMINAL_PROMPT=0, "GIT_SSH_COMMAND=ssh -o BatchMode=yes",
      /usr/bin/git, -C, "{each}", ls-remote, --exit-code, "{each.remote}", "refs/heads/{each.branch}"]
    exits: [0, 2]
    timeout: 30s
    read: {kind: lines, empty: true}
  head:
    each: git_repos
    argv: [/usr/bin/git, -C, "{each}", rev-parse, HEAD]
    read: lines
  tracked:
    each: git_repos
    argv: [/usr/bin/git, -C, "{each}", rev-parse, "refs/remotes/{each.remote}/{each.branch}"]
    optional: true
    read: lines
  owned-status:
    each: git_owned_repos
    argv: [/usr/bin/setpriv, "--reuid={each.owner}", "--regid={each.group}", --clear-groups,
      /usr/bin/env, -u, SUDO_UID, "HOME={each.home}", GIT_TERMINAL_PROMPT=0, /usr/bin/git, -C, "{each}",
      --no-optional-locks, status, --porcelain=v2, --branch]
    sudo: true
    timeout: 30s
    read: lines
  owned-remote:
    each: git_owned_repos
    argv: [/usr/bin/setpriv, "--reuid={each.owner}", "--regid={each.group}", --clear-groups,
      /usr/bin/env, -u, SUDO_UID, "HOME={each.home}", GIT_TERMINAL_PROMPT=0, /usr/bin/git, -C, "{each}",
      ls-remote, --exit-code, "{each.remote}", "refs/heads/{each.branch}"]
    sudo: true
    exits: [0, 2]
    timeout: 30s
    read: {kind: lines, empty: true}
  owned-tracked:
    each: git_owned_repos
    argv: [/usr/bin/setpriv, "--reuid={each.owner}", "--regid={each.group}", --clear-groups,
      /usr/bin/env, -u, SUDO_UID, "HOME={each.home}", GIT_TERMINAL_PROMPT=0, /usr/bin/git, -C, "{each}",
      rev-parse, "refs/remotes/{each.remote}/{each.branch}"]
    sudo: true
    optional: true
    read: lines
facts: |
  . as $commands
  | def printed($command; $name): [$commands[$command, "owned-\($command)"].each[]? | select(.name == $name) | .value] | first;
  {repos: [.["status", "owned-status"].each[]? | select(.value != null) | .name as $name
     # "# branch.head main", "# branch.ab +1 -0"; every other line is a changed file.
     | (.value | map(select(startswith("# ")) | words | {key: .[1], value: .[2:]}) | from_entries) as $branch
     | {name: $name, wanted: .item.branch, dirty: .item.dirty,
        new: ($branch["branch.oid"][0] == "(initial)"), branch: $branch["branch.head"][0],
        upstream: $branch["branch.upstream"][0], ahead: ($branch["branch.ab"][0] // "" | ltrimstr("+") | num),
        behind: ($branch["branch.ab"][1] // "" | ltrimstr("-") | num),
        changes: (.value | map(select(startswith("# ") | not)) | length),
        head: (printed("head"; $name)[0] // $branch["branch.oid"][0]),
        tracked: printed("tracked"; $name)[0],
        # "94cf42b...\trefs/heads/main", or nothing if the remote has no such branch
        remote: (printed("remote"; $name)
          | if . == [] then "none" elif . != null then .[0] | split("\t")[0] else null end)}]}
items: |
  def commits: count_text("commit"; "commits");
  [.repos[] | {name} + if .new then warn("has no commits yet")
     elif .remote == "none" then warn("the remote has no branch \(.wanted)")
     elif .remote != null and .remote != .head and .remote != .tracked then
       warn("behind: the remote has commits on \(.wanted) that were not fetched")
     elif .ahead > 0 and .behind > 0 then
       warn("diverged: \(.ahead | commits) not pushed, \(.behind) behind \(.upstream)")
     elif .behind > 0 then warn("\(.behind | commits) behind \(.upstream)")
     elif .ahead > 0 then warn("\(.ahead | commits) not pushed to \(.upstream)")
     elif .remote != null and .remote != .head then warn("differs from \(.wanted) of the remote")
     elif .branch != .wanted then warn("on \(.branch) instead of \(.wanted)")
     elif .changes > 0 and (.dirty | not) then
       warn("\(.changes | count_text("changed file"; "changed files")) not committed")
     elif .remote == null then ok("\(.branch) at \(.head[0:12])")
     else ok("up to date with \(.wanted)") end]
ok: '"\(.repos | length | count_text("repository"; "repositories")) up to date"'
metrics:
  - {name: changes, unit: count, value: .repos | by_name(.changes)}

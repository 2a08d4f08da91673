state: ok
summary: 3 new commits, 3 commits not pushed; 5 suggestions
items:
  - {name: /srv/stacks, state: suggestion, text: "held back: wiki/.env is not committed there"}
  - {name: /opt/media, state: suggestion, text: "held back: its own commits conflict with the remote's: merge and push them there, then deploy what shows as drift"}
  - {name: /opt/games, state: suggestion, text: "held back: a forced push has dropped 1 commit that it has: do the same there with `git rebase -i`, then deploy what shows as drift"}
  - {name: /opt/notes, state: suggestion, text: "held back: it is shallow, and lacks the commits that join it to its remote: run `git fetch --unshallow` there"}
  - {name: /opt/tools, state: suggestion, text: "its owner cannot fetch from its remote: fatal: Could not read from remote repository."}
facts: {offers: []}

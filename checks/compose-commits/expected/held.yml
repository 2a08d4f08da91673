state: ok
summary: 2 new commits, 2 commits not pushed; 3 suggestions
items:
  - {name: /srv/stacks, state: suggestion, text: "held back: wiki/.env is not committed there"}
  - {name: /opt/media, state: suggestion, text: "held back: its own commits conflict with the remote's: merge and push them there, then deploy what shows as drift"}
  - {name: /opt/tools, state: suggestion, text: "its owner cannot fetch from its remote: fatal: Could not read from remote repository."}
facts: {offers: []}

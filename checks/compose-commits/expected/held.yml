state: ok
summary: 2 new commits, 2 commits not pushed; 3 suggestions
items:
  - {name: /srv/stacks, state: suggestion, text: "held back: wiki/.env is not committed there"}
  - {name: /opt/media, state: suggestion, text: "held back: it has 2 commits that its remote lacks, and lacks 1: merge and push them there"}
  - {name: /opt/tools, state: suggestion, text: "its owner cannot fetch from its remote: fatal: Could not read from remote repository."}
facts: {offers: []}

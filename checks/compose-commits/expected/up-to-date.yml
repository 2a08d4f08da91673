state: ok
summary: no new commits, 1 commit not pushed
facts: {offers: []}

state: ok
summary: no updates available
facts: {offers: []}

state: ok
summary: "still fetching: sweep again soon"
facts: {offers: []}

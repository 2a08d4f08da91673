state: ok
summary: answers
facts: {gone: []}

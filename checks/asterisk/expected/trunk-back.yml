state: ok
summary: answers, 1 registration

state: ok
summary: 3 jobs and 1 script, as in the reference

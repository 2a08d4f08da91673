state: ok
summary: "not read yet: a job is writing to the repository"

state: warn
summary: "job: exited with status 3"

state: crit
summary: "Gitea reports a failure: database:ping"

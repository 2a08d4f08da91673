state: crit
summary: "Gitea cannot list repositories: Count: file is not a database"

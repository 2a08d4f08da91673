state: ok
summary: "healthy: cache:ping, database:ping, repository search"

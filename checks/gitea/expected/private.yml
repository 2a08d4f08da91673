state: ok
summary: "healthy: cache:ping, database:ping; reading the database is not checked: that needs a token in gitea_curl"
